//! Edits the HTML that the app has rendered. Its texts and attribute values never contain `<` or `>`.

const DESCRIPTION_CHARS_MAX: usize = 200;

/// Replaces each tag, without its brackets.
pub fn map_tags(html: &str, change: impl Fn(&str) -> String) -> String {
    let part = |part: &str| {
        part.split_once('>').map_or_else(|| part.to_owned(), |(tag, text)| format!("<{}>{text}", change(tag)))
    };
    html.split('<').map(part).collect()
}

/// Replaces the value of an attribute, or removes the attribute.
pub fn map_attribute(tag: &str, name: &str, change: impl Fn(&str) -> Option<String>) -> String {
    let Some((before, rest)) = tag.split_once(&format!(" {name}=\"")) else { return tag.to_owned() };
    let (value, after) = rest.split_once('"').unwrap_or_default();
    [before, &change(value).map(|value| format!(" {name}=\"{value}\"")).unwrap_or_default(), after].concat()
}

/// Makes the app's HTML work without the app: links lead to pages, and controls wait. `root` leads to the site's root.
pub fn as_still(html: &str, root: &str) -> String {
    map_tags(html, |tag| {
        // The app and its tests look for these, and must find their own elements.
        let hooks = ["id", "data-test", "data-settled"];
        let tag = hooks.iter().fold(tag.to_owned(), |tag, name| map_attribute(&tag, name, |_| None));
        match tag.split(' ').next() {
            Some("a") => map_attribute(&tag, "href", |href| Some(page_href(href, root))),
            Some("button" | "input" | "select") => tag + " inert",
            Some("h2" | "h3" | "h4") => tag.replace(" data-anchor=\"", " id=\"?at="),
            _ => tag,
        }
    })
}

/// This must agree with `addressOf` in `www/boot/address.js`.
fn page_href(href: &str, root: &str) -> String {
    let Some(route) = href.strip_prefix("#/") else { return href.to_owned() };
    match route.split_once('?') {
        Some((route, query)) => format!("{root}{}#?{query}", folder(route)),
        None => format!("{root}{}", folder(route)),
    }
}

pub fn folder(route: &str) -> String {
    if route.is_empty() { String::new() } else { format!("{route}/") }
}

/// Returns the first sentences of the page's text, ready for an attribute.
pub fn description(html: &str) -> Option<String> {
    let (_, paragraph) = html
        .split_once("<p class=\"lead\">")
        .or_else(|| html.split_once(" class=\"prose\">")?.1.split_once("<p>"))?;
    let text: String =
        paragraph.split("</p>").next()?.split('<').filter_map(|part| part.rsplit('>').next()).collect();
    let mut sentences = text.split_inclusive(". ");
    let mut description = sentences.next()?.to_owned();
    while let Some(next) =
        sentences.next().filter(|next| description.len() + next.len() <= DESCRIPTION_CHARS_MAX)
    {
        description += next;
    }
    Some(description.trim().replace('"', "&quot;"))
}

/// Returns the text of a demo's open step as an item of a list.
pub fn step_item(html: &str) -> Option<String> {
    let (_, rest) = html.split_once("<p class=\"guide-text\">")?;
    Some(format!("<li>{}</li>", rest.split_once("</p>")?.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_pages_and_code_stays_as_it_is() {
        let code = r##"<code>&lt;a href="#/demos" id="x"&gt;</code>"##;
        let html = format!(
            r##"<a href="#/manual/node?at=send" data-test="x">a</a><a href="#/">b</a><button>{code}"##
        );
        let expected =
            format!(r#"<a href="../manual/node/#?at=send">a</a><a href="../">b</a><button inert>{code}"#);
        assert_eq!(as_still(&html, "../"), expected);
    }

    #[test]
    fn a_description_has_whole_sentences_without_markup() {
        let html = format!(
            r#"<p>10 min</p><div class="prose"><p>Send <code>"a"</code>. Wait. {}.</p>"#,
            "x".repeat(200)
        );
        assert_eq!(description(&html).unwrap(), "Send &quot;a&quot;. Wait.");
    }
}
