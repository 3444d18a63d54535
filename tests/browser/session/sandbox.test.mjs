// Tests the choice with which the sandbox opens, and what its form offers.

import { setProgram } from "../support/course.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, SANDBOX, button, clock, configure, copyLink, digest, node, openSession } from "../support/session.mjs";
import { part, says, type } from "../support/session.mjs";

const MINE = 'from sim import node\n@node.view\ndef view():\n    return {"role": "hermit"}\n';
// An earlier version made this link to five gateways without a backend, under the workload `proxy`.
const OLD_LINK =
  "#/sandbox?speed=50&session=1eNplyK8OQEAYAPDvYzc2kpm3EPy5qBJIqnTBTDk3s3HzQJIo8xAeQPQGKtnVHxKNBxYTrd-woR6ZBACNh4pEisSK0J8A3oZpAxLRd5ME3f3oWhzA4tgzupWrl1Zzcj75C1fYJac";
const OLD_DIGEST = "4cc0bf4735b552ad16465b7b3dd4f74b";
const link = (page, name) => page.getByRole("link", { name, exact: true });
const workloads = (page) => page.getByLabel("Workload").locator("option");
const outcome = (page, check, name) => page.locator(`[aria-busy=false] [data-check=${check}][data-outcome=${name}]`);

// A check that fails would have a row.
async function leavesValuesUnchecked(page) {
  await expect(part(page, "verdict").locator("[aria-busy=false]")).toContainText("No check looks at the values");
  await expect(part(page, "verdict").locator("[data-check]")).toHaveCount(0);
}
const programField = (page) => page.getByLabel("Program on the nodes");

test.always("the viewer's own code runs at once, and outlasts a demo's code and a module", async ({ page, open }) => {
  await open("#/sandbox");
  await link(page, "Write my own code").focus();
  await type(page, "Enter");
  await says(page, "edited-nodes", "all nodes");
  await setProgram(page, MINE);
  await page.goBack();
  await page.getByRole("combobox", { name: "Demo" }).selectOption("crdt");
  await link(page, "Open this code").click();
  await expect(page.locator(".cm-content")).toContainText("Two CRDTs");
  await setProgram(page, "print('an edit of the demo')");
  await page.goBack();
  await link(page, "Continue with my code").click();
  await node(page, "n3", "[data-role=hermit]").waitFor();
  await button(page, "Change the setup").click();
  await expect(programField(page)).toHaveValue("My own code");
  await configure(page, { "Program on the nodes": "raft" });
  await node(page, "n3", "[data-role=follower]").waitFor();
  await configure(page, { "Program on the nodes": "My own code", Nodes: 4 });
  await node(page, "n4", "[data-role=hermit]").waitFor();
});

test("a demo's code keeps the names of its nodes and services when the setup changes", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?start=demo:load-balancer");
  await button(page, "Close the editor").click();
  await configure(page, { Seed: 9 });
  await says(page, "edited-nodes", "all nodes");
  for (const name of ["balancer", "s1", "s3"]) await expect(node(page, name)).toBeVisible();
  await expect(part(page, "session-problem")).toHaveCount(0);
});

test.always("a ready cluster is chosen by keyboard, moves at once, and gets its verdict", async ({ page, open }) => {
  await open("#/sandbox");
  await expect(part(page, "ready-clusters").locator("a:has(.drawing)")).toHaveCount(15);
  await page.getByRole("link", { name: /^Load balancer/ }).focus();
  await type(page, "Enter");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Load balancer");
  await expect(node(page, "s1")).toContainText(/served [1-9]/);
  await leavesValuesUnchecked(page);
}, MOVING);

test("a link to a ready cluster keeps its name, its buttons and its setup", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?cluster=two-phase-commit");
  expect(await clock(page), "with reduced motion, the cluster waits").toBe(0);
  await configure(page, { "Requests per second": 3, Seed: 9 });
  await button(page, "Crash a bank").click();
  await expect(node(page, "n4")).toContainText("crashed");
  const address = await copyLink(page);
  await open("#/sandbox");
  await openSession({ page, open }, address);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Two-phase commit");
  await expect(node(page, "n4")).toContainText("crashed");
  await expect(page.getByLabel("Requests per second")).toHaveValue("3");
  await page.getByLabel("Clients send requests by themselves").uncheck();
  await expect(part(page, "verdict")).toHaveCount(0);
  await expect(button(page, "Pay 20")).toBeEnabled();
}, CLIPBOARD);

test("the form offers only the workloads and second modules that fit a module", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await expect(workloads(page)).toHaveText(["none", "election"]);
  await expect(programField(page).locator("option[value=load-balancer]")).toHaveCount(0);
  await configure(page, { Workload: "election", "Module on the last nodes": "raft-snapshots", Nodes: 30 });
  await configure(page, { "Program on the nodes": "flood" });
  await expect(workloads(page)).toHaveText(["none", "broadcast"]);
  await expect(page.getByLabel("Workload")).toHaveValue("broadcast");
  await expect(page.getByLabel("Nodes", { exact: true })).toHaveValue("25");
  await expect(page.getByLabel("Module on the last nodes").locator("option")).toHaveText(["none", "stubborn-flood"]);
  await outcome(page, "broadcast", "pass").waitFor();
  await configure(page, { "Program on the nodes": "push-gossip", Seed: 2 });
  await expect(page.getByLabel("Workload")).toHaveValue("sample-requests");
  await leavesValuesUnchecked(page);
  await configure(page, { "Program on the nodes": "My own code" });
  await expect(workloads(page)).toContainText(["lin-kv", "kafka", "proxy"]);
  await expect(page.getByLabel("Workload")).toHaveValue("sample-requests");
});

test.always("an old link replays, but doesn't pass while every response is an error", async ({ page, open }) => {
  await openSession({ page, open }, OLD_LINK);
  expect(await digest(page)).toBe(OLD_DIGEST);
  await expect(programField(page)).toHaveValue("api-gateway");
  await expect(page.getByLabel("Workload")).toHaveValue("proxy");
  await expect(outcome(page, "stats", "unknown")).toContainText("no response had an HTTP status below 400");
  await expect(part(page, "verdict")).not.toContainText("Passed");
});

test("an address with a setup skips the choice, even with a module that isn't offered", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?start=module:paxos");
  await configure(page, { Nodes: 3 });
  await expect(programField(page)).toHaveValue("paxos");
  await expect(workloads(page)).toHaveText(["none"]);
  await openSession({ page, open }, "#/sandbox?seed=7");
  await expect(programField(page)).toHaveValue("raft");
  await expect(page.getByLabel("Seed")).toHaveValue("7");
});

for (const query of ["start=demo:nothing", "cluster=nothing", "cluster=b-tree"]) {
  test(`an address with ${query} offers the choice`, async ({ page, open }) => {
    await open(`#/sandbox?${query}`);
    await part(page, "missing").waitFor();
    await expect(part(page, "sandbox-choice")).toBeVisible();
  });
}
