//! `netsplit serve`: a web server for the site alone, with the headers that `docs/hosting.md` recommends.

use super::{SiteFiles, SiteOption, SitePreview, open_in_browser};
use crate::terminal;
use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::server::conn::http1;
use hyper::{Method, Request, Response, StatusCode, Uri, header};
use hyper_util::rt::TokioIo;
use std::convert::Infallible;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::io::ErrorKind;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use tokio::net::TcpListener;
use tracks::FileTree;

pub const EXAMPLES: &str = "\
Examples:
  netsplit serve --open
  netsplit serve --root my-course     with your own tracks; a reload shows your changes
  netsplit serve --address 0.0.0.0    also for other computers, such as those of a classroom

The browser keeps your work per address, so use the same port every time.";

/// The encodings of the files that the build has compressed, best first, each with its suffix.
const ENCODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];
const VALID: &str = "all headers are valid";

#[derive(Debug, clap::Args)]
pub struct ServeOptions {
    /// The port to listen on; 0 chooses a free one
    #[arg(long, short, default_value_t = 8080)]
    port: u16,
    /// The address to listen on
    #[arg(long, short, default_value_t = Ipv4Addr::LOCALHOST.into())]
    address: IpAddr,
    /// Open the site in your browser
    #[arg(long)]
    open: bool,
    #[command(flatten)]
    site: SiteOption,
}

/// Serves until the process is ended.
pub fn command(options: &ServeOptions) -> Result<bool, String> {
    let site = ServedSite::open(options.site.clone())?;
    let address = SocketAddr::new(options.address, options.port);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
    runtime.and_then(|runtime| runtime.block_on(serve(site, address, options.open))).map_err(|error| {
        match error.kind() {
            ErrorKind::AddrInUse => {
                format!("Another program uses port {}. Choose one with --port.", options.port)
            }
            _ => format!("The server can't listen on {address}: {error}"),
        }
    })
}

struct ServedSite {
    option: SiteOption,
    files: SiteFiles,
    course_hash: u64,
    /// The errors of the author's course.
    errors: Vec<String>,
}

impl ServedSite {
    fn open(option: SiteOption) -> Result<Self, String> {
        let course_hash = course_hash(&option)?;
        let SitePreview { files, course_errors: errors } = option.preview()?;
        if let Some(folder) = option.own_folder()? {
            option.warn_of_texts()?;
            errors.iter().for_each(|error| terminal::print_error(error));
            terminal::note(&format!(
                "Read your course from {}. Reload the page after each change.",
                folder.display()
            ));
        }
        Ok(Self { option, files, course_hash, errors })
    }

    fn respond(&mut self, request: &Request<Incoming>) -> Result<Response<Full<Bytes>>, String> {
        let mut response = respond(self.files_for(request.uri())?, request)?;
        // A task, track or demo that can't be read has no page.
        if response.status() == StatusCode::NOT_FOUND && !self.errors.is_empty() {
            let errors = self.errors.join("\n\n");
            let text = format!(
                "This page is missing, and your course has errors. Correct them, and reload.\n\n{errors}"
            );
            response = text_response(StatusCode::NOT_FOUND, &text);
        }
        Ok(response)
    }

    /// The author's course is read again only when a page starts or asks whether it is outdated. So all files of one visit
    /// fit together.
    fn files_for(&mut self, uri: &Uri) -> Result<&SiteFiles, String> {
        let page = file_path(uri.path()).filter(|path| path.ends_with(".html"));
        let is_from_app = uri.query().is_some_and(|query| query.starts_with("v="));
        let is_from_freshness_check = uri.query().is_some_and(|query| query.starts_with("at="));
        let may_renew = (page.is_some() && !is_from_app) || is_from_freshness_check;
        if may_renew && course_hash(&self.option)? != self.course_hash {
            *self = Self::open(self.option.clone())?;
        }
        // The pages of an author's course are rendered one by one, so that a change shows at once.
        if let Some(path) = page.filter(|path| !self.files.is_file(path)) {
            let pages = self.files.pages(None)?;
            self.files.set(&path, pages.file(&path));
            self.files.set(publish::MANIFEST, pages.file(publish::MANIFEST));
        }
        Ok(&self.files)
    }
}

/// The course's reader reports what can't be read, so here an error only counts as a state of the course.
fn course_hash(option: &SiteOption) -> Result<u64, String> {
    let mut hasher = DefaultHasher::new();
    if let Some(course) = option.own_folder()?.map(FileTree::Folder) {
        match course.paths() {
            Ok(paths) => paths.iter().for_each(|path| (path, course.read(path).ok()).hash(&mut hasher)),
            Err(message) => message.hash(&mut hasher),
        }
    }
    Ok(hasher.finish())
}

async fn serve(site: ServedSite, address: SocketAddr, opens_browser: bool) -> std::io::Result<bool> {
    let site = Arc::new(Mutex::new(site));
    let listener = TcpListener::bind(address).await?;
    let mut local = listener.local_addr()?;
    let others = if local.ip().is_unspecified() { " and on this computer's other addresses" } else { "" };
    if local.ip().is_unspecified() {
        local.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    let url = format!("http://{local}/");
    terminal::print(&format!("Netsplit is on {url}{others} (Ctrl-C stops it)"));
    if opens_browser {
        open_in_browser(url.as_ref());
    }
    loop {
        // An error concerns one connection, such as one that the browser has already closed.
        let Ok((stream, _)) = listener.accept().await else {
            tokio::task::yield_now().await;
            continue;
        };
        let site = site.clone();
        let service = hyper::service::service_fn(move |request: Request<Incoming>| {
            let mut site = site.lock().expect("no response panics");
            let response = site.respond(&request);
            std::future::ready(Ok::<_, Infallible>(response.unwrap_or_else(|message| failure(&message))))
        });
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

/// Shows the message in both the terminal and the browser.
fn failure(message: &str) -> Response<Full<Bytes>> {
    terminal::print_error(message);
    text_response(StatusCode::INTERNAL_SERVER_ERROR, message)
}

fn text_response(status: StatusCode, message: &str) -> Response<Full<Bytes>> {
    let response = Response::builder().status(status).header(header::CONTENT_TYPE, content_type("txt"));
    response.body(format!("{message}\n").into()).expect(VALID)
}

fn respond(site: &SiteFiles, request: &Request<Incoming>) -> Result<Response<Full<Bytes>>, String> {
    let plain = |status: StatusCode| Response::builder().status(status).body(format!("{status}\n").into());
    let response = match file_path(request.uri().path()) {
        _ if ![Method::GET, Method::HEAD].contains(request.method()) => plain(StatusCode::METHOD_NOT_ALLOWED),
        Some(path) if site.is_file(&path) => return file_response(site, &path, request),
        Some(path) if site.is_file(&format!("{path}/{}", publish::START_PAGE)) => {
            let query = request.uri().query().map(|query| format!("?{query}")).unwrap_or_default();
            Response::builder()
                .status(StatusCode::FOUND)
                .header(header::LOCATION, format!("/{path}/{query}"))
                .body(Full::default())
        }
        _ => plain(StatusCode::NOT_FOUND),
    };
    Ok(response.expect(VALID))
}

fn file_response(
    site: &SiteFiles,
    path: &str,
    request: &Request<Incoming>,
) -> Result<Response<Full<Bytes>>, String> {
    let header_text =
        |name| request.headers().get(name).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let is_accepted =
        |name: &str| header_text(header::ACCEPT_ENCODING).split(',').any(|item| item.trim() == name);
    let encoding =
        ENCODINGS.iter().find(|(name, suffix)| is_accepted(name) && site.is_file(&format!("{path}{suffix}")));
    let content = site.read(&format!("{path}{}", encoding.map_or("", |(_, suffix)| suffix)))?;
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    let tag = format!("\"{:x}\"", hasher.finish());
    // A sandboxed frame has an opaque origin, so all its requests are cross-origin.
    let mut response = Response::builder()
        .header(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")
        .header(header::CACHE_CONTROL, "no-cache")
        .header(header::CONTENT_TYPE, content_type(path))
        .header(header::ETAG, &tag)
        .header(header::VARY, "Accept-Encoding");
    if header_text(header::IF_NONE_MATCH) == tag {
        return Ok(response.status(StatusCode::NOT_MODIFIED).body(Full::default()).expect(VALID));
    }
    if let Some((name, _)) = encoding {
        response = response.header(header::CONTENT_ENCODING, *name);
    }
    Ok(response.body(Full::from(content)).expect(VALID))
}

/// Returns the file for the path of an address, or `None` if it could lead out of the site. The site's files have
/// only characters that need no escaping.
fn file_path(path: &str) -> Option<String> {
    let path = path.strip_prefix('/')?;
    let path =
        path.to_owned() + if path.is_empty() || path.ends_with('/') { publish::START_PAGE } else { "" };
    let is_plain = |part: &str| {
        part.starts_with(|first| first != '.')
            && part.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };
    path.split('/').all(is_plain).then_some(path)
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "css" => "text/css; charset=utf-8",
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "json" => "application/json",
        "png" => "image/png",
        "svg" => "image/svg+xml",
        "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        "woff2" => "font/woff2",
        "xml" => "application/xml",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::file_path;

    #[test]
    fn no_path_leads_out_of_the_site() {
        assert_eq!(file_path("/").as_deref(), Some("index.html"));
        assert_eq!(file_path("/generated/packs/course.pack").as_deref(), Some("generated/packs/course.pack"));
        for path in ["/../x", "/a/../../x", "//x", "/%2e%2e/x", "/a\\..\\x", "/C:/x", "/.git/config", "*"] {
            assert_eq!(file_path(path), None, "{path}");
        }
    }
}
