// Drives a page of Playwright or Puppeteer, which agree on the few calls that a tab needs.

export async function openPage(context) {
  const page = await context.newPage();
  // The runner limits the time of the whole journey.
  page.setDefaultTimeout(0);
  let frame = page;
  return {
    open: (url) => page.goto(url),
    reload: () => page.reload(),
    evaluate: (expression) => frame.evaluate(expression),
    async enterFrame(expression) {
      frame = await (await frame.evaluateHandle(expression)).contentFrame();
    },
    click: (x, y) => page.mouse.click(x, y),
    type: (text) => page.keyboard.type(text),
    close: () => context.close(),
  };
}
