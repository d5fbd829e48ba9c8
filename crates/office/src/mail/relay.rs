//! The operator's mail server, which is spoken to under TLS unless it is on this machine.

use std::{net::IpAddr, time::Duration};

use lettre::{
    Message, SmtpTransport, Transport as _,
    message::{
        Mailbox,
        header::{ContentType, HeaderName, HeaderValue},
    },
    transport::smtp::{self, authentication::Credentials, extension::ClientId},
};
use plenary_core::Digest;
use thiserror::Error;

use super::letter::Letter;

/// How long the server may be silent.
const PATIENCE: Duration = Duration::from_secs(20);

/// Why mail was not taken. The server's own words are left out: they often repeat the address.
#[derive(Debug, Error)]
pub enum RelayError {
    /// It cannot be spoken to.
    #[error("the mail server cannot be used: {0}")]
    Unreachable(String),
    /// It does not take this mail.
    #[error("the mail is refused, with the code {code}")]
    Refused {
        /// The code of SMTP.
        code: u16,
        /// Whether it would be refused again.
        is_permanent: bool,
    },
}

/// What a server says of an address that is none.
const NO_ADDRESS: RelayError = RelayError::Refused { code: 553, is_permanent: true };

impl From<smtp::Error> for RelayError {
    fn from(error: smtp::Error) -> Self {
        match error.status().map(u16::from) {
            Some(code @ (530 | 534 | 535)) => Self::Unreachable(format!("it does not take the credentials ({code})")),
            Some(code) => Self::Refused { code, is_permanent: error.is_permanent() },
            None if error.is_response() => Self::Unreachable("its answer cannot be read".into()),
            None => Self::Unreachable(error.to_string()),
        }
    }
}

/// A server's address.
#[derive(Debug, Eq, PartialEq)]
pub struct Server {
    host: String,
    port: u16,
    security: Security,
}

#[derive(Debug, Eq, PartialEq)]
enum Security {
    Tls,
    StartTls,
    Local,
}

impl Server {
    /// Reads `smtp://host:port` or `smtps://host:port`. A password has no place there: settings are shown and backed up.
    pub fn parse(text: &str) -> Option<Self> {
        let (scheme, rest) = text.trim_end_matches('/').split_once("://")?;
        let (host, port) = rest.rsplit_once(':').map_or((rest, None), |(host, port)| (host, Some(port)));
        let is_local = host == "localhost" || host.parse::<IpAddr>().is_ok_and(|it| it.is_loopback());
        let (security, usual) = match scheme {
            "smtps" => (Security::Tls, 465),
            "smtp" if is_local => (Security::Local, 25),
            "smtp" => (Security::StartTls, 587),
            _ => return None,
        };
        let is_host = !host.is_empty() && host.bytes().all(|it| it.is_ascii_alphanumeric() || b".-".contains(&it));
        is_host.then_some(Self { host: host.to_owned(), port: port.map_or(Ok(usual), str::parse).ok()?, security })
    }
}

/// Whether mail can be sent from or to this, such as `Secretariat <office@example.org>`.
pub fn is_mailbox(text: &str) -> bool {
    text.parse::<Mailbox>().is_ok()
}

/// A letter, and what is written around it.
pub(super) struct Envelope {
    pub(super) address: String,
    pub(super) id: Digest,
    pub(super) letter: Letter,
    /// Where one POST ends such mail (RFC 8058).
    pub(super) unsubscribe: Option<String>,
}

/// The way to the server.
pub struct Relay {
    transport: SmtpTransport,
    from: Mailbox,
}

impl Relay {
    /// Nothing is sent yet; `credentials` are a user and a password.
    pub fn new(server: &Server, from: &str, credentials: Option<(&str, &str)>) -> Result<Self, RelayError> {
        let from: Mailbox = from.parse().map_err(|_| NO_ADDRESS)?;
        let builder = match server.security {
            Security::Tls => SmtpTransport::relay(&server.host)?,
            Security::StartTls => SmtpTransport::starttls_relay(&server.host)?,
            Security::Local => SmtpTransport::builder_dangerous(&server.host),
        };
        let mut builder = builder
            .port(server.port)
            .timeout(Some(PATIENCE))
            .hello_name(ClientId::Domain(from.email.domain().to_owned()));
        if let Some(credentials) = credentials {
            builder = builder.credentials(Credentials::from(credentials));
        }
        Ok(Self { transport: builder.build(), from })
    }

    /// Connects and signs in, and sends nothing.
    pub fn check(&self) -> Result<(), RelayError> {
        self.transport.test_connection()?.ok_or_else(|| RelayError::Unreachable("it hangs up".into()))
    }

    pub(super) fn send(&self, Envelope { address, id, letter, unsubscribe }: Envelope) -> Result<(), RelayError> {
        let header = |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
        let mut message = Message::builder()
            .from(self.from.clone())
            .to(address.parse().map_err(|_| NO_ADDRESS)?)
            .subject(letter.subject)
            .message_id(Some(format!("<{:.32}@{}>", id.to_hex(), self.from.email.domain())))
            .header(ContentType::TEXT_PLAIN)
            .raw_header(header("MIME-Version", "1.0"))
            .raw_header(header("Auto-Submitted", "auto-generated"));
        if let Some(address) = unsubscribe {
            message = message
                .raw_header(header("List-Unsubscribe", &format!("<{address}>")))
                .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
        }
        self.transport.send(&message.body(letter.text).map_err(|_| NO_ADDRESS)?)?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_server_on_this_machine_goes_without_tls() {
        for (text, meant) in [
            ("smtp://mail.example", Some((Security::StartTls, 587))),
            ("smtp://localhost.example:25", Some((Security::StartTls, 25))),
            ("smtps://localhost", Some((Security::Tls, 465))),
            ("smtp://127.0.0.1:2525", Some((Security::Local, 2525))),
            ("smtp://user:secret@mail.example:25", None),
            ("mail.example", None),
        ] {
            assert_eq!(Server::parse(text).map(|it| (it.security, it.port)), meant, "{text}");
        }
    }
}
