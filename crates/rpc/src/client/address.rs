//! Where a node is, and how it is called: as it is, or by TLS where its address begins with `https`.

use std::{error::Error, fmt, sync::Arc};

use hyper::{
    body::Body,
    client::conn::http1::{self, SendRequest},
    http::uri::Authority,
};
use hyper_util::rt::TokioIo;
use rustls_native_certs::load_native_certs;
use thiserror::Error;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::TcpStream,
};
use tokio_rustls::{
    TlsConnector,
    rustls::{
        ClientConfig, RootCertStore,
        crypto::{CryptoProvider, ring},
        pki_types::ServerName,
    },
};

/// Where a node is.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Address {
    /// Whether it is called by TLS.
    pub(crate) is_secure: bool,
    host: String,
    port: u16,
}

/// Why there is no connection.
#[derive(Clone, Debug, Eq, Error, PartialEq)]
pub(crate) enum ConnectError {
    /// Nothing answers there.
    #[error("nothing answers there")]
    Silent,
    /// What answers does not show that it is what was called.
    #[error("{0}")]
    Untrusted(String),
}

impl Address {
    /// Reads an address such as `http://localhost:8645/rpc`, and the path after it.
    pub(crate) fn parse(url: &str) -> Option<(Self, &str)> {
        let (is_secure, rest) = match url.strip_prefix("https://") {
            Some(rest) => (true, rest),
            None => (false, url.strip_prefix("http://")?),
        };
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let authority: Authority = authority.parse().ok()?;
        if authority.as_str().contains('@') {
            return None;
        }
        let port = authority.port_u16().unwrap_or(if is_secure { 443 } else { 80 });
        Some((Self { is_secure, host: authority.host().to_owned(), port }, path))
    }

    /// The host and its port, as the header `Host` has them: without the port that everybody knows.
    pub(crate) fn authority(&self) -> String {
        match (self.is_secure, self.port) {
            (true, 443) | (false, 80) => self.host.clone(),
            (_, port) => format!("{}:{port}", self.host),
        }
    }

    /// A connection; one by TLS only to a server that an authority vouches for which this machine trusts.
    pub(crate) async fn connect<B>(&self) -> Result<SendRequest<B>, ConnectError>
    where
        B: Body + Send + 'static,
        B::Data: Send,
        B::Error: Into<Box<dyn Error + Send + Sync>>,
    {
        if self.is_secure { self.connect_to(trusted()).await } else { greet(self.reach().await?).await }
    }

    /// A connection by TLS to a server that one of `roots` vouches for.
    async fn connect_to<B>(&self, roots: RootCertStore) -> Result<SendRequest<B>, ConnectError>
    where
        B: Body + Send + 'static,
        B::Data: Send,
        B::Error: Into<Box<dyn Error + Send + Sync>>,
    {
        let untrusted = |error: &dyn fmt::Display| ConnectError::Untrusted(error.to_string());
        let name = ServerName::try_from(self.bare_host().to_owned()).map_err(|error| untrusted(&error))?;
        let config = ClientConfig::builder_with_provider(provider())
            .with_safe_default_protocol_versions()
            .map_err(|error| untrusted(&error))?
            .with_root_certificates(roots)
            .with_no_client_auth();
        let stream = self.reach().await?;
        let stream = TlsConnector::from(Arc::new(config)).connect(name, stream).await;
        greet(stream.map_err(|error| untrusted(&error))?).await
    }

    async fn reach(&self) -> Result<TcpStream, ConnectError> {
        let stream = TcpStream::connect((self.bare_host(), self.port)).await.map_err(|_| ConnectError::Silent)?;
        stream.set_nodelay(true).map_err(|_| ConnectError::Silent)?;
        Ok(stream)
    }

    /// The host without the brackets around an IPv6 address.
    fn bare_host(&self) -> &str {
        self.host.trim_matches(['[', ']'])
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}://{}", if self.is_secure { "https" } else { "http" }, self.authority())
    }
}

/// The authorities that this machine trusts; `SSL_CERT_FILE` can name others.
fn trusted() -> RootCertStore {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(load_native_certs().certs);
    roots
}

async fn greet<S, B>(stream: S) -> Result<SendRequest<B>, ConnectError>
where
    S: AsyncRead + AsyncWrite + Send + Unpin + 'static,
    B: Body + Send + 'static,
    B::Data: Send,
    B::Error: Into<Box<dyn Error + Send + Sync>>,
{
    let (sender, connection) = http1::handshake(TokioIo::new(stream)).await.map_err(|_| ConnectError::Silent)?;
    // It ends with the sender, and what breaks it the sender tells.
    tokio::spawn(connection);
    Ok(sender)
}

/// The cryptography of TLS.
#[expect(deprecated, reason = "the provider with post-quantum keys would add a large C library to every build")]
fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

#[cfg(test)]
mod tests {
    use std::{fs, process::Command};

    use http_body_util::Empty;
    use hyper::body::Bytes;
    use tokio::net::TcpListener;
    use tokio_rustls::{
        TlsAcceptor,
        rustls::{
            ServerConfig,
            pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _},
        },
    };

    use super::*;

    #[test]
    fn an_address_is_read_and_written() {
        //    url, as it is written, the header Host, the path
        for (url, written, host, path) in [
            ("http://localhost:8645", "http://localhost:8645", "localhost:8645", ""),
            ("http://localhost:80/rpc", "http://localhost", "localhost", "/rpc"),
            ("https://ledger.example.org/", "https://ledger.example.org", "ledger.example.org", "/"),
            ("https://ledger.example.org:8645", "https://ledger.example.org:8645", "ledger.example.org:8645", ""),
            ("http://[::1]:8645", "http://[::1]:8645", "[::1]:8645", ""),
        ] {
            let (address, rest) = Address::parse(url).unwrap();
            assert_eq!((address.to_string().as_str(), address.authority().as_str(), rest), (written, host, path));
        }
        for url in ["localhost:8645", "ftp://a", "https://", "https://u@a"] {
            assert_eq!(Address::parse(url), None, "{url}");
        }
    }

    /// A certificate for `localhost` and its key, for which nobody vouches but itself.
    fn certificate() -> (CertificateDer<'static>, PrivateKeyDer<'static>) {
        let folder = tempfile::tempdir().unwrap();
        let [config, key, certificate] = ["config", "key", "certificate"].map(|name| folder.path().join(name));
        let text = "[req]\ndistinguished_name = name\n[name]\n[own]\nsubjectAltName = DNS:localhost\n";
        fs::write(&config, text).unwrap();
        let mut openssl = Command::new("openssl");
        openssl.args(["req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost", "-extensions", "own"]);
        let made = openssl.arg("-config").arg(config).arg("-keyout").arg(&key).arg("-out").arg(&certificate).output();
        let made = made.unwrap();
        assert!(made.status.success(), "{}", String::from_utf8_lossy(&made.stderr));
        (CertificateDer::from_pem_file(certificate).unwrap(), PrivateKeyDer::from_pem_file(key).unwrap())
    }

    #[tokio::test]
    async fn a_server_without_a_trusted_certificate_is_not_called() {
        let (certificate, key) = certificate();
        let server = ServerConfig::builder_with_provider(provider());
        let server = server.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
        let server = server.with_single_cert(vec![certificate.clone()], key).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let acceptor = TlsAcceptor::from(Arc::new(server));
        tokio::spawn(async move {
            loop {
                // A client that does not like the certificate goes away.
                drop(acceptor.accept(listener.accept().await.unwrap().0).await);
            }
        });
        let mut roots = RootCertStore::empty();
        roots.add(certificate).unwrap();
        let at = |host: &str| Address::parse(&format!("https://{host}:{port}")).unwrap().0;
        assert!(at("localhost").connect_to::<Empty<Bytes>>(roots.clone()).await.is_ok());
        //  host, roots, what is wrong
        for (host, roots, wrong) in
            [("127.0.0.1", roots, "not valid for name"), ("localhost", trusted(), "invalid peer certificate")]
        {
            match at(host).connect_to::<Empty<Bytes>>(roots).await {
                Err(ConnectError::Untrusted(why)) => assert!(why.contains(wrong), "{why}"),
                other => panic!("{host}: {other:?}"),
            }
        }
    }
}
