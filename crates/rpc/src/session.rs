//! Sessions: a browser signs one challenge with a passkey, and reads with a cookie from then on.
//!
//! A session signs nothing. It lives in the node's memory, and ends with its key: that is looked up for each request.

use std::{
    collections::BTreeMap,
    io,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, header},
    middleware::{self, Next},
    response::Response,
};
use plenary_core::{
    Digest, MemberKey, Name, Signature,
    signature::passkey::{Assertion, LOCALHOST},
};
use plenary_procedure::values::Pid;
use tokio::time::Instant;

use crate::{
    challenge::{AuthenticationError, Challenges, NAMESPACE, RequestLine, Requester},
    limits,
    methods::{Context, subjects},
    view::{View, ViewError},
};

/// Where people sign in.
pub const SIGN_IN: &str = "/sign-in";

/// The header in which a page's script sends the token.
const TOKEN: &str = "plenary-token";

/// What a cookie does not open: the interface for programs, streams that would outlast it, and what is the same for all.
const WITHOUT: [&str; 4] = ["/rpc", "/events", "/pending", "/assets/"];

/// Somebody who has signed in.
#[derive(Clone)]
pub struct Session {
    /// Who.
    pub requester: Requester,
    /// With which key.
    pub key: MemberKey,
    /// What their browser calls that passkey, so that it need not ask again which one is meant.
    pub credential: String,
    /// What each of their forms sends along, and no other site knows.
    pub token: String,
    id: Digest,
    begun: Instant,
}

impl Session {
    /// Whether `token` is this session's; digests are compared, so that the time which that takes tells nothing.
    pub fn has_token(&self, token: &str) -> bool {
        Digest::of(token.as_bytes()) == Digest::of(self.token.as_bytes())
    }
}

/// The sessions of one node.
pub struct Sessions {
    context: Context,
    challenges: Challenges,
    public_origin: Option<String>,
    cookie: String,
    /// By the digests of their cookies.
    open: Mutex<BTreeMap<Digest, Session>>,
}

impl Sessions {
    /// The sessions of the node of this name, which people reach at `public_url`.
    pub fn new(view: Arc<dyn View>, node: &str, public_url: Option<&str>) -> io::Result<Self> {
        // Cookies know no ports, and several nodes may share a host.
        let cookie = format!("__Host-plenary-{:.8}", Digest::of(node.as_bytes()).to_hex());
        let (challenges, public_origin) = (Challenges::new(view.ledger().id())?, public_url.map(origin_of));
        Ok(Self { context: Context::new(view), challenges, public_origin, cookie, open: Mutex::default() })
    }

    /// The one origin at which people sign: the public one, or else `localhost` with the port that was asked for.
    pub fn origin(&self, headers: &HeaderMap) -> String {
        self.public_origin.clone().unwrap_or_else(|| {
            let port = text(headers, "host").and_then(|host| host.rsplit_once(':')?.1.parse::<u16>().ok());
            format!("http://{LOCALHOST}{}", port.map_or_default(|port| format!(":{port}")))
        })
    }

    /// Whether a request says that it comes from a page of that origin.
    pub fn is_own(&self, headers: &HeaderMap) -> bool {
        text(headers, "origin") == Some(&self.origin(headers))
    }

    /// A challenge, around which the page builds the text that it has signed.
    pub fn challenge(&self) -> Digest {
        self.challenges.fresh()
    }

    /// Whether that is one of this node's challenges, and not old.
    pub fn is_fresh(&self, challenge: &Digest) -> bool {
        self.challenges.is_fresh(challenge)
    }

    /// The member called `who`, with the key that has signed a challenge at `origin`. That is right once.
    pub fn authenticate(
        &self,
        who: &Name,
        challenge: &Digest,
        (assertion, origin): (&Assertion, &str),
    ) -> Result<(Requester, MemberKey), AuthenticationError> {
        let (view, node) = (self.context.view.as_ref(), origin.rsplit('/').next().unwrap_or_default());
        let signed =
            self.challenges.text_with(&RequestLine { node, method: "POST", target: SIGN_IN }, challenge.as_bytes());
        // A passkey has no room for the group's name beside a pid.
        let groups = match Pid::parse(who.as_str()) {
            None => vec![None],
            Some(_) => {
                let (groups, _) = subjects::groups(view, None, limits::PAGE_MAX).map_err(|_| ViewError::Unreadable)?;
                groups.into_iter().map(|(group, _)| Some(group)).collect()
            }
        };
        for requester in groups.into_iter().map(|group| Requester { group, who: who.clone() }) {
            let keys = requester.keys(view)?;
            if let Some((key, _)) = Signature::of_assertion((assertion, origin), &keys, signed.as_bytes(), NAMESPACE) {
                return Ok((self.challenges.redeem(challenge, requester, key.clone())?, key));
            }
        }
        Err(AuthenticationError::Stranger)
    }

    /// Begins a session, and gives its header `Set-Cookie`; none if there is no room for it, or no randomness.
    pub fn open(&self, requester: Requester, key: MemberKey, credential: &str) -> Option<String> {
        let (secret, token) = (random()?, random()?);
        let mut open = self.all();
        open.retain(|_, session| session.begun.elapsed() < limits::SESSION_TIME);
        let own = || open.values().filter(|session| session.requester == requester);
        let oldest =
            own().min_by_key(|session| session.begun).filter(|_| limits::SESSIONS_PER_MEMBER_MAX <= own().count());
        if let Some(oldest) = oldest.map(|session| session.id) {
            open.remove(&oldest);
        }
        // WebAuthn's ids have 1,023 bytes at most.
        let (id, credential) = (Digest::of(secret.as_bytes()), format!("{credential:.1364}"));
        (open.len() < limits::SESSIONS_MAX).then(|| {
            open.insert(id, Session { requester, key, credential, token, id, begun: Instant::now() });
            self.set_cookie(&secret, limits::SESSION_TIME.as_secs())
        })
    }

    /// Ends a session, and gives the header `Set-Cookie` with which its browser forgets it.
    pub fn close(&self, session: &Session) -> String {
        self.all().remove(&session.id);
        self.set_cookie("", 0)
    }

    fn set_cookie(&self, value: &str, seconds: u64) -> String {
        format!("{}={value}; Path=/; Max-Age={seconds}; Secure; HttpOnly; SameSite=Lax", self.cookie)
    }

    fn all(&self) -> MutexGuard<'_, BTreeMap<Digest, Session>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The session that a request's cookie names, where the request may use it.
    fn named(&self, request: &Request) -> Option<Session> {
        let (headers, path) = (request.headers(), request.uri().path());
        // Browsers send the cookie along for pages of sibling hosts and other ports as well.
        let is_embedded = text(headers, "sec-fetch-site").is_some_and(|site| site.ends_with("-site"))
            && text(headers, "sec-fetch-dest") != Some("document");
        let is_foreign = !request.method().is_safe() && !self.is_own(headers);
        if is_embedded || is_foreign || WITHOUT.iter().any(|prefix| path.starts_with(prefix)) {
            return None;
        }
        let mut cookies = text(headers, "cookie")?.split(';').filter_map(|cookie| cookie.trim().split_once('='));
        let (_, secret) = cookies.find(|(name, _)| *name == self.cookie)?;
        self.all().get(&Digest::of(secret.as_bytes())).filter(|it| it.begun.elapsed() < limits::SESSION_TIME).cloned()
    }
}

/// The address of a site as a browser names its origin.
pub fn origin_of(url: &str) -> String {
    url.trim_end_matches('/').trim_end_matches(":443").to_ascii_lowercase()
}

fn text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

fn random() -> Option<String> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).ok()?;
    Some(Digest::from_bytes(bytes).to_hex())
}

/// `router`, whose requests have their [`Session`] among their extensions.
///
/// Those that only read, or bring the token in a header, have their [`Requester`] there too.
pub fn with_sessions(router: Router, sessions: Arc<Sessions>) -> Router {
    router.layer(middleware::from_fn_with_state(sessions, attach))
}

async fn attach(State(sessions): State<Arc<Sessions>>, mut request: Request, next: Next) -> Response {
    let Some(session) = sessions.named(&request) else { return next.run(request).await };
    let (requester, key) = (session.requester.clone(), session.key.clone());
    if !matches!(sessions.context.read(move |view| Ok(requester.has(&key, view)?)).await, Ok(true)) {
        sessions.close(&session);
        return next.run(request).await;
    }
    if request.method().is_safe() || text(request.headers(), TOKEN).is_some_and(|token| session.has_token(token)) {
        request.extensions_mut().insert(session.requester.clone());
    }
    request.extensions_mut().insert(session);
    let mut response = next.run(request).await;
    keep_private(response.headers_mut());
    response
}

/// Keeps an answer out of caches and of other sites' pages, and lets its forms say where they come from.
pub fn keep_private(headers: &mut HeaderMap) {
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
    headers.insert("cross-origin-resource-policy", HeaderValue::from_static("same-origin"));
    // Under `no-referrer` a browser sends a form with the origin `null`.
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static("same-origin"));
}
