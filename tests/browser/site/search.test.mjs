// Tests what the search finds: names from code, titles, and lessons in other languages.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasKeywords } from "../../../www/search/words.js";
import { tasks } from "../support/course.mjs";
import { fillIn, temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { resultLinks, searchField } from "../support/search.mjs";
import { part, says } from "../support/session.mjs";

function keepRanker() {
  const { loadRanker } = netsplitSearch;
  netsplitSearch.loadRanker = async (json) => {
    globalThis.kept = { entries: JSON.parse(json), rank: await loadRanker(json) };
    return kept.rank;
  };
}

// Returns the entries of the site. Afterwards, `rankAll` can ask the page's ranker, which is quicker than typing.
async function openRanker({ page, open }) {
  await open("#/manual");
  await searchField(page).waitFor();
  await page.evaluate(keepRanker);
  await searchField(page).fill("raft");
  await says(page, "search-results", "Found");
  return page.evaluate(() => kept.entries);
}

const rankAll = (page, queries, kind) =>
  page.evaluate(([queries, kind]) => queries.map((query) => JSON.parse(kept.rank(query, kind))), [queries, kind]);

test("every heading in backticks is found first, however its name is typed", async ({ page, open }) => {
  const entries = await openRanker({ page, open });
  const nameOf = ({ kind, title }) => kind === "Manual" && /^`(?:await )?@?([\w.-]+).*`$/.exec(title)?.[1];
  const calls = entries.filter(nameOf);
  const chapters = ["node", "director", "checks", "modules"].map((name) => readFileSync(`${root}docs/${name}.md`, "utf8"));
  expect(calls.map(({ title }) => title)).toEqual(expect.arrayContaining(chapters.join("\n").match(/(?<=^### )`.*/gm)));
  const lastPartOf = (call) => nameOf(call).split(".").at(-1);
  const ownName = (call) => (other) => nameOf(other) === nameOf(call);
  const forms = [
    { kind: "Manual", queryOf: nameOf, isLike: ownName },
    { kind: "Manual", queryOf: (call) => `@${nameOf(call)}`, isLike: ownName },
    { kind: "Manual", queryOf: (call) => call.title.slice(1, -1), isLike: (call) => (other) => other.title === call.title },
    { kind: "Task", queryOf: (call) => `${nameOf(call)}()`, isLike: ownName },
    { kind: "Manual", queryOf: lastPartOf, isLike: (call) => (other) => lastPartOf(other) === lastPartOf(call) },
  ];
  for (const { kind, queryOf, isLike } of forms) {
    const asked = calls.filter((call) => queryOf(call) !== "NAME");
    const rankings = await rankAll(page, asked.map(queryOf), kind);
    // Only sections with the same name may come before it, such as a node's `now()` before a scenario's.
    const isFirst = (call, { positions }) => positions.slice(0, calls.filter(isLike(call)).length).includes(entries.indexOf(call));
    expect(asked.filter((call, index) => !isFirst(call, rankings[index])).map(queryOf)).toEqual([]);
  }
});

test("the manual's field finds calls, flags, fields and parameters first", async ({ page, open }) => {
  await open("#/manual");
  for (const [query, address] of [
    ["@node.on", "node?at=nodeontype"],
    ["work", "node?at=await-workms"],
    ["Send", "node?at=senddest-body-srcnone"],
    ["crypto.random_bytes", "node?at=cryptorandom_bytescount"],
    ['await sim.rpc("n2", body)', "node?at=await-rpcdest-body-timeout1000"],
    ["measure.latency", "director?at=measurename"],
    ["client.send_text", "director?at=csend_text"],
    ["disk", "director?at=disks"],
    ["controls=loop", "embedding?at=small-figures"],
    ["from_step", "demo-format"],
    ['controls="loop"', "embedding?at=small-figures"],
    ["--only", "single-file"],
  ]) {
    await searchField(page).fill(query);
    await expect.poll(() => resultLinks(page).first().getAttribute("href"), { message: query }).toContain(`#/manual/${address}`);
  }
  await expect(resultLinks(page).first()).toContainText("netsplit single gossip --only");
});

test("every title is found by its own words, and so is a phrase with the word one", async ({ page, open }) => {
  const entries = await openRanker({ page, open });
  expect(entries.length).toBeGreaterThan(tasks.length);
  const wordsOf = ({ title }) => title.toLowerCase().match(/[\p{L}\p{N}]+/gu);
  const titles = entries.map((entry) => wordsOf(entry).join(" "));
  const rankings = await rankAll(page, titles, "Task");
  // Two better results may come first, or five for a single word, and so may the entries with the same title.
  const placesOf = (title) => (title.includes(" ") ? 2 : 5) + titles.filter((other) => other === title).length;
  const isFound = (title, id) => rankings[id].has_all_words && rankings[id].positions.slice(0, placesOf(title)).includes(id);
  expect(titles.filter((title, id) => !isFound(title, id))).toEqual([]);
  // In another order, the words are no title any more.
  const reversed = await rankAll(page, entries.map((entry) => wordsOf(entry).reverse().join(" ")), "Task");
  expect(titles.filter((_, id) => !reversed[id].has_all_words || !reversed[id].positions.includes(id))).toEqual([]);
  await searchField(page).fill("one leader per term");
  await expect(resultLinks(page).filter({ hasText: "check.one_leader_a_term" })).toBeVisible();
  await says(page, "search-results", "Found");
});

test("a long word and a pasted log are cut", async ({ page, open }) => {
  await openRanker({ page, open });
  const rankings = await rankAll(page, ["z".repeat(100_000), "\u{20000}".repeat(100_000), "(".repeat(100_000)], "Manual");
  expect(rankings.map(({ positions }) => positions)).toEqual([[], [], []]);
  await open(`#/search?q=${"quorum+".repeat(20_000)}`);
  await says(page, "search-results", "Found");
  await expect(searchField(page)).toHaveValue("quorum ".repeat(20_000).slice(0, 2_000));
  await searchField(page).fill("z".repeat(100_000));
  await says(page, "search-results", "Nothing matches");
});

test("keywords match the beginnings of words, in any order and language", () => {
  const queries = ["KEYS idem", "key retry", "potency", "?", "schlussel", "ключ", "幂等", "等幂"];
  const found = queries.filter((query) => hasKeywords("An idempotency key, Schlüssel, Ключи, 使用幂等键", query));
  expect(found).toEqual(["KEYS idem", "schlussel", "ключ", "幂等"]);
});

const LESSONS = {
  german: { title: "Doppelte Nachrichten", text: "Der Empfänger schickt eine Besta\u0308tigung der Größe.", queries: ["Empfa\u0308nger", "Bestätigung", "GRÖSSE"] },
  russian: { title: "Повторная отправка", text: "«Получатель» ждёт подтверждение.", queries: ["получатель", "ждет", "ПОДТВЕРЖД"] },
  chinese: { title: "实现可靠广播协议", text: "3个节点收到确认，然后用Zab选举。", queries: ["广播", "节点", "收到确认", "zab选举", "ｚａｂ", "选"] },
  japanese: { title: "合意を取る", text: "リーダーがメッセージを送ります。", queries: ["合意", "メッセージ", "ﾘｰﾀﾞｰ"] },
  korean: { title: "중복 제거", text: "수신자는 메시지를 버립니다.", queries: ["메시지", "수신자".normalize("NFD")] },
  hindi: { title: "संदेश भेजें", text: "प्राप्तकर्ता पुष्टि करता है।", queries: ["पुष्टि"] },
};

function writeCourse() {
  const cwd = temporaryFolder({ "tracks/glossary/terms.toml": 'terms = [{ name = "法定人数", text = "多数。", see = "01-mine/chinese" }]' });
  for (const [name, { title, text }] of Object.entries(LESSONS)) {
    netsplit(cwd, "new", `01-mine/${name}`);
    const settings = join(cwd, `tracks/01-mine/${name}/task.toml`);
    writeFileSync(settings, readFileSync(settings, "utf8").replace(/^title = .*/m, `title = "${title}"`));
    writeFileSync(join(cwd, `tracks/01-mine/${name}/lesson.md`), `# ${title}\n\n${text}\n`);
  }
  fillIn(cwd);
  return cwd;
}

test("lessons and terms in other languages are found", async ({ page, serveSite }) => {
  const cwd = writeCourse();
  const { status, stderr } = netsplit(cwd, "site", "public", "--alone");
  expect(status, stderr).toBe(0);
  const { url } = await serveSite({ root: join(cwd, "public") });
  await page.goto(`${url}#/search`);
  for (const [name, { title, queries }] of Object.entries(LESSONS)) {
    for (const query of [title, ...queries]) {
      await searchField(page).fill("");
      await expect(resultLinks(page)).toHaveCount(0);
      await searchField(page).fill(query);
      await expect(resultLinks(page).first(), query).toHaveAttribute("href", `#/01-mine/${name}`);
      await expect(part(page, "search-results").getByRole("status"), query).toContainText("Found");
    }
  }
  await searchField(page).fill("人数");
  await resultLinks(page).filter({ hasText: "Glossary" }).click();
  await expect(part(page, "glossary").locator("dt")).toHaveText(["法定人数"]);
});
