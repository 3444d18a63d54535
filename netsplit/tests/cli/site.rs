//! Tests `site`, `single` and `serve` with a tiny site. The browser tests and `tests/archive.sh` use the real one.

use crate::UserFolder;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::Stdio;

fn with_site(test: &str) -> UserFolder {
    let folder = UserFolder::empty(test);
    let template =
        "<script data-route=\"{route}\"></script><script type=\"text/plain\" data-file=\"a.wasm\"></script>";
    let files =
        [("files.json", "{}"), ("netsplit-worker.js", ""), ("index.html", "home"), ("a.wasm", "plain")];
    for (name, text) in files.into_iter().chain([("a.wasm.gz", "packed"), ("single.template", template)]) {
        folder.write(&format!("built/{name}"), text);
    }
    folder
}

#[test]
fn the_site_replaces_an_earlier_copy_but_nothing_else() {
    let folder = with_site("site");
    folder.run("site public/netsplit --from built", 0);
    folder.write("built/index.html", "newer");
    folder.run("site public/netsplit --from built", 0);
    assert_eq!(folder.read("public/netsplit/index.html"), "newer");
    folder.write("built/course/index.html", "course");
    folder.write("public/netsplit/course/index.html", "my syllabus");
    folder.expect("site public/netsplit --from built", 2, "index.html exists already");
    folder.write("blog/index.html", "my blog");
    folder.expect("site blog --from built", 2, "index.html exists already");
    assert_eq!(folder.0.join("blog").read_dir().unwrap().count(), 1);
}

#[test]
fn a_zip_file_holds_the_site() {
    let folder = with_site("zip");
    folder.run("site site.zip --from built", 0);
    let mut archive = zip::ZipArchive::new(std::fs::File::open(folder.0.join("site.zip")).unwrap()).unwrap();
    assert_eq!(archive.len(), 6);
    assert_eq!(std::io::read_to_string(archive.by_name("index.html").unwrap()).unwrap(), "home");
}

#[test]
fn a_single_file_has_its_route_and_the_files_of_the_site() {
    let folder = with_site("single");
    folder.expect("single gossip?a=\"&b=<p> --from built", 0, "opens at demo/gossip");
    let html = folder.read("netsplit-gossip.html");
    assert!(
        html.contains("\"#/demo/gossip?a=&quot;&amp;b=&lt;p&gt;\"") && html.contains(">cGFja2Vk<"),
        "{html}"
    );
    folder.expect("single tracks/03-gossip/ --from built --out week.html", 0, "opens at 03-gossip.");
    folder.expect("single raft-el --from built", 2, "demo/raft-election");
    folder.expect("single gossip --from built --out missing/file.html", 2, "no folder missing");
    folder.expect("single gossip --from .", 2, "no built site");
}

#[test]
fn the_server_sends_types_and_compressed_files_and_names_a_busy_port() {
    let folder = with_site("serve");
    folder.write("secret", "secret");
    let mut server = folder.command("serve --port 0 --from built").stdout(Stdio::piped()).spawn().unwrap();
    let line = BufReader::new(server.stdout.take().unwrap()).lines().next().unwrap().unwrap();
    let address = line.split('/').nth(2).unwrap();
    let get = |path: &str, header: &str| {
        let (mut stream, mut response) = (TcpStream::connect(address).unwrap(), String::new());
        write!(stream, "GET {path} HTTP/1.1\r\nConnection: close\r\n{header}\r\n").unwrap();
        stream.read_to_string(&mut response).unwrap();
        response
    };
    let (home, packed, outside) =
        (get("/?x", ""), get("/a.wasm", "Accept-Encoding: gzip, br\r\n"), get("/../secret", ""));
    let tag = home.lines().find_map(|line| line.strip_prefix("etag: ")).unwrap_or_default();
    let again = get("/", &format!("If-None-Match: {tag}\r\n"));
    let second = folder.command(&format!("serve --from built --port {}", &address[10..])).output().unwrap();
    server.kill().unwrap();
    server.wait().unwrap();
    assert!(home.ends_with("home") && home.contains("access-control-allow-origin: *"), "{home}");
    assert!(
        ["application/wasm", "encoding: gzip", "packed"].iter().all(|part| packed.contains(part)),
        "{packed}"
    );
    assert!(outside.starts_with("HTTP/1.1 404") && again.starts_with("HTTP/1.1 304"), "{outside}{again}");
    assert!(String::from_utf8_lossy(&second.stderr).contains("Choose one with --port"));
}
