// Prepares the page for paper: light colours, and the fold-outs of the lesson open. styles/base/print.css does the rest.

addEventListener("beforeprint", () => {
  const { dataset } = document.documentElement;
  const { theme } = dataset;
  const closed = document.querySelectorAll(".prose details:not([open])");
  dataset.theme = "light";
  for (const details of closed) details.open = true;

  function undo() {
    if (theme === "dark") dataset.theme = theme;
    for (const details of closed) details.open = false;
  }
  addEventListener("afterprint", undo, { once: true });
});
