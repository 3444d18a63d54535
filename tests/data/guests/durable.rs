//! A node for the start of `netsplit init --language rust`. It keeps a set in a log, and makes random IDs.
//! Its argument plants a bug, or lets it try out the system.

mod node;

use node::MaelstromNode;
use serde_json::json;
use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{ErrorKind, Read, Seek, SeekFrom, Write};
use std::time::{Duration, Instant, SystemTime};

fn main() {
    let mode = std::env::args().nth(1).unwrap_or_default();
    let mut node = MaelstromNode::start();
    match mode.as_str() {
        "system" => try_files().and_then(|()| try_modes_and_folders()).and_then(|()| try_the_rest()).unwrap(),
        "thread" => drop(std::thread::spawn(|| ())),
        _ => {}
    }
    // Only the first start creates the folders, so the empty one must survive a crash.
    if fs::metadata("data/log").is_err() {
        fs::create_dir_all("data/snapshots").unwrap();
    }
    assert!(fs::metadata("data/snapshots").unwrap().is_dir());
    let mut log = File::options().create(true).append(true).open("data/log").unwrap();
    loop {
        let Some(msg) = node.receive_until(Instant::now() + Duration::from_secs(1)) else { continue };
        match msg["body"]["type"].as_str().unwrap() {
            "add" => {
                log.write_all(format!("\n{};", msg["body"]["element"]).as_bytes()).unwrap();
                if mode != "never-syncs" {
                    log.sync_data().unwrap();
                }
                node.reply(&msg, json!({"type": "add_ok"}));
            }
            "read" => {
                let text = String::from_utf8_lossy(&fs::read("data/log").unwrap()).into_owned();
                let value: Vec<u64> =
                    text.lines().filter_map(|line| line.strip_suffix(';')?.parse().ok()).collect();
                node.reply(&msg, json!({"type": "read_ok", "value": value}));
            }
            "generate" => {
                node.reply(&msg, json!({"type": "generate_ok", "id": RandomState::new().hash_one(0)}))
            }
            "echo" => panic!("echo is missing"),
            _ => node.refuse(&msg),
        }
    }
}

fn try_files() -> std::io::Result<()> {
    let names =
        |path| fs::read_dir(path).unwrap().map(|entry| entry.unwrap().file_name()).collect::<Vec<_>>();
    assert_eq!(names("/"), ["tmp"]);
    assert_eq!(fs::read("../../etc/passwd").unwrap_err().kind(), ErrorKind::NotFound);
    fs::create_dir("a")?;
    let mut file = File::options().read(true).write(true).create_new(true).open("a/old")?;
    file.write_all(b"hello")?;
    assert_eq!(File::create_new("a/old").unwrap_err().kind(), ErrorKind::AlreadyExists);
    fs::rename("a/old", "/a/../a/new")?;
    file.seek(SeekFrom::End(-4))?;
    file.write_all(b"ip")?;
    file.set_len(7)?;
    let mut rest = Vec::new();
    file.read_to_end(&mut rest)?;
    assert_eq!((rest, fs::read("a/new")?), (b"lo\0\0".to_vec(), b"hiplo\0\0".to_vec()));
    assert_eq!((names("a"), fs::metadata("a/new")?.len()), (vec!["new".into()], 7));
    assert_eq!(fs::remove_dir("a").unwrap_err().kind(), ErrorKind::DirectoryNotEmpty);
    assert_eq!(file.set_len(1 << 40).unwrap_err().kind(), ErrorKind::StorageFull);
    fs::remove_file("a/new").and_then(|()| fs::remove_dir("a"))?;
    assert_eq!(names("."), ["tmp"]);
    Ok(())
}

fn try_modes_and_folders() -> std::io::Result<()> {
    fs::write("file", "hello")?;
    assert!(File::open("file")?.write(b"J").is_err() && File::open("file")?.set_len(1).is_err());
    assert!(File::options().append(true).open("file")?.read(&mut [0]).is_err());
    assert_eq!(fs::read(fs::canonicalize("file")?)?, b"hello");
    for result in [fs::write("missing/a", ""), fs::create_dir("missing/a"), fs::rename("file", "missing/a")] {
        assert_eq!(result.unwrap_err().kind(), ErrorKind::NotFound);
    }
    assert_eq!(fs::write("file/a", "").unwrap_err().kind(), ErrorKind::NotADirectory);
    fs::create_dir_all("x/y")?;
    fs::remove_dir("x/y")?;
    assert_eq!(File::create("x").unwrap_err().kind(), ErrorKind::IsADirectory);
    File::open("x")?.sync_all()
}

fn try_the_rest() -> std::io::Result<()> {
    assert_eq!(std::env::vars().count(), 0);
    assert!(std::net::TcpListener::bind("127.0.0.1:0").is_err());
    let (instant, date) = (Instant::now(), SystemTime::now());
    std::thread::sleep(Duration::from_nanos(1_500));
    assert_eq!([instant.elapsed(), date.elapsed().unwrap()], [Duration::from_micros(2); 2]);
    while instant.elapsed() < Duration::from_millis(5) {}
    eprintln!("the system works");
    Ok(())
}
