//! The names that a node answers to, so that no other site's page reaches it
//! through a name of its own; and the proxy that calls it for others.

use std::net::{IpAddr, SocketAddr};

use axum::http::HeaderMap;
use thiserror::Error;

/// Where a proxy says for whom it calls: what it was told itself comes first, and its own word last.
const FORWARDED_FOR: &str = "x-forwarded-for";

/// Why a public URL is not one.
#[derive(Clone, Copy, Debug, Eq, Error, PartialEq)]
#[error("web.public_url must be http:// or https:// and a host name, perhaps with a port")]
pub struct PublicUrlError;

/// The names that a node answers to: those of the machine's own loopback
/// addresses, the address that it listens on, and its public one.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Hosts {
    /// The host name in `web.public_url`, without its port.
    public: Option<String>,
    /// A local name and port, to be shown.
    local: String,
    /// The one address that the node listens on, where that is no loopback address.
    own: Option<IpAddr>,
    /// Where `web.public_url` was read, to be shown.
    setting: String,
    /// Whether every address is a name of the node.
    takes_addresses: bool,
    /// The proxy that is believed for whom it calls.
    pub(crate) proxy: Option<IpAddr>,
}

impl Hosts {
    /// The names of a node that listens on `port`.
    ///
    /// `setting` says where `web.public_url` comes from, such as
    /// `/etc/plenary/node.toml line 12`.
    pub fn new(port: u16, public_url: Option<&str>, setting: &str) -> Result<Self, PublicUrlError> {
        Ok(Self {
            public: public_url.map(public_host).transpose()?,
            local: format!("localhost:{port}"),
            own: None,
            setting: setting.to_owned(),
            takes_addresses: false,
            proxy: None,
        })
    }

    /// The same names of a node that listens on `address`, which may be the only way to it from its own machine.
    pub fn at(self, address: SocketAddr) -> Self {
        if address.ip().is_loopback() || address.ip().is_unspecified() {
            return self;
        }
        Self { local: address.to_string(), own: Some(address.ip()), ..self }
    }

    /// The same names and every address. Another site can make a name of its own
    /// point here, but no address, so this is safe for what machines ask.
    pub fn and_addresses(self) -> Self {
        Self { takes_addresses: true, ..self }
    }

    /// The same names, reached through a proxy that is believed for whom it calls.
    pub fn behind(self, proxy: Option<IpAddr>) -> Self {
        Self { proxy: proxy.map(|proxy| proxy.to_canonical()), ..self }
    }

    /// For whom `caller` asks, if it is the proxy; anybody else could write what they like.
    pub(crate) fn visitor(&self, caller: IpAddr, headers: &HeaderMap) -> Option<IpAddr> {
        let told = headers.get_all(FORWARDED_FOR).iter().next_back().filter(|_| self.proxy == Some(caller))?;
        let last = told.to_str().ok()?.rsplit(',').next()?;
        last.trim().parse::<IpAddr>().ok().map(|visitor| visitor.to_canonical())
    }

    /// Whether the node answers to `authority`, the value of a `Host` header.
    pub(crate) fn admits(&self, authority: &str) -> bool {
        let Some(host) = host_of(authority) else {
            return false;
        };
        let address = host.trim_matches(['[', ']']).parse::<IpAddr>();
        address.is_ok_and(|address| self.takes_addresses || address.is_loopback() || self.own == Some(address))
            || host.eq_ignore_ascii_case("localhost")
            || self.public.as_ref().is_some_and(|public| host.eq_ignore_ascii_case(public))
    }

    /// What a client is told that asks for another name.
    pub(crate) fn refusal(&self, authority: Option<&str>) -> String {
        let own = match &self.public {
            Some(public) => format!("{} and {public}", self.local),
            None => self.local.clone(),
        };
        match authority.and_then(host_of) {
            Some(host) => format!(
                "this node answers to {own} only; to allow {host} set web.public_url (now from {})",
                self.setting
            ),
            None => format!("this node answers to {own} only; the request names no host"),
        }
    }
}

/// The host name in a public URL, which has a scheme before it, and after it a port at most.
pub fn public_host(url: &str) -> Result<String, PublicUrlError> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let authority = rest.map(|rest| rest.trim_suffix('/')).ok_or(PublicUrlError)?;
    host_of(authority).map(|host| host.to_ascii_lowercase()).ok_or(PublicUrlError)
}

/// Whether a page of `origin` was served under the name `authority`.
pub(crate) fn is_own_origin(origin: &str, authority: &str) -> bool {
    let rest = origin.strip_prefix("https://").or_else(|| origin.strip_prefix("http://"));
    rest.is_some_and(|rest| rest.eq_ignore_ascii_case(authority))
}

/// The host in `host` or `host:port`, if it is of a plain form.
fn host_of(authority: &str) -> Option<&str> {
    let (host, port) = match authority.strip_prefix('[') {
        Some(rest) => {
            let end = rest.find(']')?.checked_add(2)?;
            let (host, after) = authority.split_at_checked(end)?;
            (host, after.strip_prefix(':').or_else(|| after.is_empty().then_some("0"))?)
        }
        None => authority.split_once(':').unwrap_or((authority, "0")),
    };
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b':' | b'[' | b']');
    let is_host = (1..=255).contains(&host.len()) && host.bytes().all(is_plain);
    (is_host && port.parse::<u16>().is_ok()).then_some(host)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn own_names_are_admitted_and_no_others() {
        let hosts = Hosts::new(8645, Some("https://ledger.example.org/"), "node.toml line 12").unwrap();
        //    Host, admitted
        for (host, admitted) in [
            ("localhost", true),
            ("LOCALHOST:8645", true),
            ("127.0.0.1:8645", true),
            ("127.1.2.3", true),
            ("[::1]:8645", true),
            ("[::1]", true),
            ("ledger.example.org", true),
            ("Ledger.Example.org:443", true),
            ("evil.example", false),
            ("localhost.evil.example", false),
            ("ledger.example.org.evil.example", false),
            ("192.0.2.1", false),
            ("[2001:db8::1]", false),
            ("localhost:99999", false),
            ("localhost:8645:1", false),
            ("local host", false),
            ("user@localhost", false),
            ("[::1", false),
            ("", false),
        ] {
            assert_eq!(hosts.admits(host), admitted, "{host:?}");
        }
    }

    #[test]
    fn the_address_that_a_node_listens_on_is_a_name_of_it() {
        let at = |address: &str| Hosts::new(8645, None, "node.toml").unwrap().at(address.parse().unwrap());
        //    it listens on, Host, admitted
        for (address, host, admitted) in [
            ("192.0.2.1:8645", "192.0.2.1:8645", true),
            ("192.0.2.1:8645", "192.0.2.2:8645", false),
            ("192.0.2.1:8645", "localhost:8645", true),
            ("[2001:db8::1]:8645", "[2001:db8::1]:8645", true),
            ("0.0.0.0:8645", "0.0.0.0:8645", false),
        ] {
            assert_eq!(at(address).admits(host), admitted, "{host} at {address}");
        }
        assert!(at("192.0.2.1:8645").refusal(None).starts_with("this node answers to 192.0.2.1:8645 only"));
    }

    #[test]
    fn machines_may_ask_by_address() {
        let hosts = Hosts::new(9645, None, "node.toml").unwrap().and_addresses();
        for (host, admitted) in
            [("192.0.2.1:9645", true), ("[2001:db8::1]", true), ("localhost", true), ("evil.example", false)]
        {
            assert_eq!(hosts.admits(host), admitted, "{host:?}");
        }
    }

    #[test]
    fn a_refusal_teaches() {
        let hosts = Hosts::new(8645, None, "/etc/plenary/node.toml line 12").unwrap();
        assert_eq!(
            hosts.refusal(Some("ledger.example.org:80")),
            "this node answers to localhost:8645 only; to allow ledger.example.org set web.public_url \
             (now from /etc/plenary/node.toml line 12)"
        );
        // What could be mistaken for markup or a line is not repeated.
        assert_eq!(hosts.refusal(Some("<b>")), "this node answers to localhost:8645 only; the request names no host");
    }

    #[test]
    fn a_public_url_has_a_scheme_and_a_host_alone() {
        assert!(Hosts::new(1, Some("http://ledger.example.org:8645"), "").is_ok());
        for url in ["ledger.example.org", "ftp://a", "https://", "https://a/b", "https://a b", "https://u@a"] {
            assert_eq!(Hosts::new(1, Some(url), ""), Err(PublicUrlError), "{url}");
        }
    }

    #[test]
    fn an_origin_is_own_if_it_is_the_host() {
        assert!(is_own_origin("http://localhost:8645", "localhost:8645"));
        assert!(is_own_origin("https://ledger.example.org", "ledger.example.org"));
        assert!(!is_own_origin("http://localhost:3000", "localhost:8645"));
        assert!(!is_own_origin("null", "localhost:8645"));
    }
}
