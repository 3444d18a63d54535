// Tests the choice with which the sandbox opens.

import { setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { button, configure, node, openSession, part, says, settled, type } from "../support/session.mjs";

const MINE = 'from sim import node\n@node.view\ndef view():\n    return {"role": "hermit"}\n';
const link = (page, name) => page.getByRole("link", { name, exact: true });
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

test("a module is chosen by keyboard, and an address with a setup skips the choice", async ({ page, open }) => {
  await open("#/sandbox");
  await page.getByRole("combobox", { name: "Module" }).focus();
  await page.keyboard.type("push-gossip");
  await type(page, "Tab", "Enter");
  await settled(page);
  await expect(programField(page)).toHaveValue("push-gossip");
  await openSession({ page, open }, "#/sandbox?seed=7");
  await expect(programField(page)).toHaveValue("raft");
  await expect(page.getByLabel("Seed")).toHaveValue("7");
});

test("an address with an unknown demo offers the choice", async ({ page, open }) => {
  await open("#/sandbox?start=demo:nothing");
  await part(page, "missing").waitFor();
  await expect(part(page, "sandbox-choice")).toBeVisible();
});
