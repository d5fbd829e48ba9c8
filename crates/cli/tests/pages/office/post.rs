//! A mail server that keeps what it is given, and can fall silent before it has said so.

use std::{
    io::{BufRead as _, BufReader, Write as _},
    net::{SocketAddr, TcpListener, TcpStream},
    sync::{Arc, Condvar, Mutex},
    thread,
};

use mail_parser::MessageParser;

use super::network::PATIENCE;

#[derive(Clone, Debug)]
pub(super) struct Mail {
    pub(super) from: String,
    pub(super) to: String,
    pub(super) id: String,
    pub(super) subject: String,
    pub(super) text: String,
    pub(super) unsubscribe: String,
}

#[derive(Default)]
pub(super) struct Kept {
    pub(super) mails: Vec<Mail>,
    /// A subject, and the how-manieth mail of it is not acknowledged.
    pub(super) silent_at: Option<(&'static str, usize)>,
    /// The address that is refused.
    pub(super) refused: Option<String>,
}

#[derive(Clone)]
pub(super) struct Post {
    pub(super) address: SocketAddr,
    pub(super) kept: Arc<Mutex<Kept>>,
    has_more: Arc<Condvar>,
}

impl Mail {
    fn read(to: String, data: &str) -> Self {
        let mail = MessageParser::default().parse(data).unwrap();
        Self {
            from: mail.from().unwrap().first().unwrap().address().unwrap().to_owned(),
            to,
            id: mail.message_id().unwrap().to_owned(),
            subject: mail.subject().unwrap().to_owned(),
            text: mail.body_text(0).unwrap().replace("\r\n", "\n"),
            unsubscribe: mail
                .headers()
                .get("List-Unsubscribe")
                .and_then(|header| str::from_utf8(header.raw_value()).ok())
                .unwrap_or_default()
                .trim()
                .trim_matches(['<', '>'])
                .to_owned(),
        }
    }

    /// Its link that has these letters in it.
    pub(super) fn link(&self, part: &str) -> String {
        self.text.lines().find(|line| line.starts_with("http") && line.contains(part)).unwrap().to_owned()
    }
}

impl Post {
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let post = Self { address: listener.local_addr().unwrap(), kept: Arc::default(), has_more: Arc::default() };
        let own = post.clone();
        thread::spawn(move || {
            for (stream, post) in listener.incoming().flatten().zip(std::iter::repeat(own)) {
                thread::spawn(move || post.talk(&stream));
            }
        });
        post
    }

    fn talk(&self, mut stream: &TcpStream) -> Option<()> {
        let (mut lines, mut to, mut reply) =
            (BufReader::new(stream).lines().map_while(Result::ok), String::new(), "220 post.example".to_owned());
        loop {
            stream.write_all(format!("{reply}\r\n").as_bytes()).ok()?;
            let line = lines.next()?;
            reply = "250 ok".to_owned();
            if let Some(address) = line.strip_prefix("RCPT TO:") {
                to = address.trim_matches(['<', '>']).to_owned();
                if self.kept.lock().unwrap().refused.as_ref() == Some(&to) {
                    reply = format!("450 <{to}> has no room");
                }
            } else if line == "DATA" {
                stream.write_all(b"354 go on\r\n").ok()?;
                let mut data = String::new();
                while let Some(line) = Some(lines.next()?).filter(|line| line != ".") {
                    data.extend([line.trim_prefix('.'), "\r\n"]);
                }
                if !self.keep(Mail::read(to.clone(), &data)) {
                    return lines.next().map(drop);
                }
            }
        }
    }

    /// Whether it is acknowledged.
    fn keep(&self, mail: Mail) -> bool {
        let Kept { mails, silent_at, .. } = &mut *self.kept.lock().unwrap();
        mails.push(mail);
        self.has_more.notify_all();
        silent_at
            .take_if(|(subject, count)| mails.iter().filter(|it| it.subject.contains(*subject)).count() == *count)
            .is_none()
    }

    /// The mails with these words in their subjects, once so many addresses have one.
    pub(super) fn wait(&self, subject: &str, addresses: usize) -> Vec<Mail> {
        let meant =
            |kept: &Kept| kept.mails.iter().filter(|it| it.subject.contains(subject)).cloned().collect::<Vec<_>>();
        let count =
            |kept: &Kept| meant(kept).into_iter().map(|it| it.to).collect::<std::collections::BTreeSet<_>>().len();
        let (kept, _) = self
            .has_more
            .wait_timeout_while(self.kept.lock().unwrap(), PATIENCE, |kept| count(kept) < addresses)
            .unwrap();
        assert_eq!(count(&kept), addresses, "{subject}");
        meant(&kept)
    }
}
