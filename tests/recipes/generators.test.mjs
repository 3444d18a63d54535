// Builds a post from each recipe of docs/embedding.md with the real generator, and plays its demo from another origin.

import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { download, unzip } from "../browser/support/files.mjs";
import { temporaryFolder } from "../browser/support/folders.mjs";
import { expect, test } from "../browser/support/harness.mjs";
import { demoFrame } from "../browser/support/host.mjs";
import { RAFT, button, leader, node, phase, playStep } from "../browser/support/session.mjs";
import { codeBlocks, npmPackages, runIn } from "./tools.mjs";
import { withWordPress } from "./wordpress.mjs";

const recipe = (site, heading) => codeBlocks("embedding.md", heading).map((code) => code.replaceAll("https://SITE/", site.url));
const bothForms = (site) => [...recipe(site, "A plain frame"), ...recipe(site, "The element")].join("\n");
const htmlPage = (body) => `<!doctype html><title>A post</title><body>${body}`;
const post = (embed) => `# A post\n\nText before.\n\n${embed}\nText after.\n`;

async function playEmbeds(page, site, count) {
  for (let index = 0; index < count; index += 1) {
    const element = page.locator("iframe").nth(index);
    await element.scrollIntoViewIfNeeded();
    const frame = await demoFrame(page, index);
    await phase(frame, 2, "ready");
    await playStep(frame);
    await leader(frame).waitFor();
    await expect.poll(() => element.boundingBox().then(({ width, height }) => Math.min(width, height))).toBeGreaterThanOrEqual(600);
  }
  await expect(page.locator(`a[href^="${site.url}${RAFT}"]`), "each embed has a fallback link").toHaveCount(count);
  await expect(page.locator("body")).not.toHaveText(/netsplit-demo|iframe/, { useInnerText: true });
}

// `build` returns the folder of the finished blog, whose start page has `count` embeds.
function testGenerator(name, count, build) {
  test(name, async ({ page, site, serveSite }) => {
    const root = await build(site);
    writeFileSync(join(root, "favicon.ico"), "");
    await page.goto((await serveSite({ root })).url);
    await playEmbeds(page, site, count);
  });
}

testGenerator("plain HTML", 2, (site) => temporaryFolder({ "index.html": htmlPage(bothForms(site)) }));

testGenerator("Hugo", 1, async (site) => {
  const [shortcode, embed] = recipe(site, "Hugo");
  const folder = temporaryFolder({
    "config.toml": "",
    "layouts/index.html": htmlPage("{{ .Content }}"),
    "layouts/shortcodes/netsplit.html": shortcode,
    "content/_index.md": `---\n---\n${post(embed)}`,
  });
  await runIn(folder, "hugo", "--minify");
  return join(folder, "public");
});

testGenerator("Jekyll", 2, async (site) => {
  const page = `---\nlayout: post\n---\n${post(bothForms(site))}`;
  const folder = temporaryFolder({ "_config.yml": "theme: minima", "index.md": page });
  await runIn(folder, "jekyll", "build");
  return join(folder, "_site");
});

testGenerator("MkDocs", 1, async (site) => {
  const [config, embed] = recipe(site, "MkDocs");
  // The theme would load its highlighter from a CDN.
  const base = "site_name: Blog\ntheme: { name: mkdocs, highlightjs: false }\n";
  const folder = temporaryFolder({ "mkdocs.yml": base + config, "docs/index.md": post(embed) });
  await runIn(folder, "mkdocs", "build", "--strict");
  return join(folder, "site");
});

testGenerator("Docusaurus", 1, async (site) => {
  const [config, embed] = recipe(site, "Docusaurus");
  const folder = temporaryFolder({
    "package.json": "{}",
    "docusaurus.config.js": `export default { title: "Blog", url: "http://localhost", baseUrl: "/", ${config}
      presets: [["classic", { docs: false, blog: false }]] };`,
    "src/pages/index.md": post(embed),
  });
  const packages = await npmPackages("docusaurus", "@docusaurus/core@3", "@docusaurus/preset-classic@3", "react", "react-dom");
  symlinkSync(packages, join(folder, "node_modules"));
  await runIn(folder, "node_modules/.bin/docusaurus", "build", "--no-minify");
  return join(folder, "build");
});

testGenerator("pandoc, as one file", 2, async (site) => {
  const folder = temporaryFolder({ "post.md": post(bothForms(site)) });
  await runIn(folder, "pandoc", "--self-contained", "--metadata=title:Post", "--variable=document-css:", "--output=index.html", "post.md");
  return folder;
});

testGenerator("Quarto, as one file", 1, async (site) => {
  const folder = temporaryFolder({ "index.qmd": recipe(site, "Quarto and pandoc")[0] });
  await runIn(folder, "quarto", "render", "index.qmd");
  return folder;
});

testGenerator("Ghost's renderer", 2, async (site) => {
  const names = ["@tryghost/kg-lexical-html-renderer", "@tryghost/kg-default-nodes"];
  const require = createRequire(await npmPackages("ghost", ...names));
  const [{ LexicalHTMLRenderer }, { DEFAULT_NODES }] = names.map((name) => require(name));
  const root = { type: "root", version: 1, children: [{ type: "html", version: 1, html: bothForms(site) }] };
  const html = await new LexicalHTMLRenderer({ nodes: DEFAULT_NODES }).render(JSON.stringify({ root }));
  return temporaryFolder({ "index.html": htmlPage(html) });
});

test("WordPress keeps an editor's embeds, and only the links of an author's", ({ page, site, allowOrigin }) =>
  withWordPress(async (publishAs) => {
    const block = `<!-- wp:html -->\n${bothForms(site)}<!-- /wp:html -->`;
    const url = await publishAs("editor", block);
    allowOrigin(url);
    await page.goto(url);
    await playEmbeds(page, site, 2);
    await page.goto(await publishAs("author", block));
    await expect(page.locator("iframe, netsplit-demo")).toHaveCount(0);
    await expect(page.getByRole("link", { name: "Open the demo" })).toHaveCount(2);
  }));

test("Hugo plays an author's own demo under a sub-path", async ({ page, open, serveSite }) => {
  await open("#/make");
  await button(page, "Publish").click();
  const [published, [shortcode, embed]] = [unzip(await download(page, "Save as zip")), codeBlocks("own-demos.md", "In Hugo")];
  const folder = temporaryFolder({
    "config.toml": 'baseURL = "https://example.org/blog/"',
    "layouts/_default/single.html": htmlPage("{{ .Content }}"),
    "layouts/shortcodes/demo.html": shortcode,
    "content/average/index.md": `---\n---\n${post(embed)}`,
    "content/average/push-sum.toml": readFileSync(join(published, "push-sum-finds-an-average.toml")),
  });
  cpSync(join(published, "netsplit"), join(folder, "static/netsplit"), { recursive: true });
  await runIn(folder, "hugo", "--minify");
  const blog = await serveSite({ root: join(folder, "public"), base: "/blog/", pages: new Map([["/favicon.ico", ""]]) });
  await page.goto(`${blog.url}average/`);
  const frame = await demoFrame(page);
  await button(frame, "Add 100 to n1").click();
  await playStep(frame);
  await expect(node(frame, "n2")).toContainText("estimate 50");
});

test("reveal.js prints a demo, plays it, and gets the keys back after its last step", async ({ page, site, serveSite }) => {
  const slides = `<link rel="stylesheet" href="dist/reveal.css"><div class="reveal"><div class="slides">
    <section>First</section>${recipe(site, "reveal.js")[0]}<section>Last</section></div></div>
    <script src="dist/reveal.js"></script><script>Reveal.initialize()</script>`;
  const root = temporaryFolder({ "index.html": htmlPage(slides), "favicon.ico": "" });
  symlinkSync(join(await npmPackages("reveal", "reveal.js"), "reveal.js/dist"), join(root, "dist"));
  const deck = await serveSite({ root });
  await page.goto(`${deck.url}?print-pdf`);
  await expect(node(page.frameLocator(".pdf-page iframe"), "n1")).toBeVisible();
  await page.goto(deck.url);
  await page.locator(".reveal.ready").waitFor();
  await page.keyboard.press("ArrowRight");
  await playEmbeds(page, site, 1);
  const nextSlide = () => page.keyboard.press("PageDown").then(() => page.locator("section.present").innerText());
  await expect.poll(nextSlide, { intervals: [200] }).toBe("Last");
});

testGenerator("a learning platform without scripts", 1, (site) => {
  const content = recipe(site, "A learning platform")[0].replace("<iframe", '<iframe sandbox="allow-scripts"');
  const policy = `<meta http-equiv="Content-Security-Policy" content="script-src 'none'; frame-src ${site.origin}">`;
  return temporaryFolder({ "index.html": htmlPage(content).replace("<body>", `${policy}<body>`) });
});
