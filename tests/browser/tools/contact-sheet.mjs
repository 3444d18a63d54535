// Puts screenshots side by side into one picture, which is as wide as the page that lays them out.

const STYLE = `
  body { display: grid; align-items: start; gap: 8px; margin: 0; background: gray; color: white; font: bold 20px sans-serif }
  figure { display: flex; flex-wrap: wrap; align-items: start; gap: 4px; margin: 0 }
  figcaption { width: 100% }
  img { flex: 1; min-width: 0 }`;

// A browser also reads a JPEG file from such an address.
const image = (shot, share = 1) => `<img style="flex-grow: ${share}" src="data:image/png;base64,${shot.toString("base64")}">`;

async function save(page, figures, columns, path) {
  await page.goto("about:blank");
  const cells = figures.map((figure) => `<figure>${figure}</figure>`).join("");
  await page.setContent(`<!doctype html><style>${STYLE}</style><body style="grid-template-columns: repeat(${columns}, minmax(0, 1fr))">${cells}`);
  await page.locator("body").screenshot({ path });
  console.log(path);
}

/** `shots` are the buffers of pictures of one size. */
export const saveSheet = (page, shots, columns, path) => save(page, shots.map((shot) => image(shot)), columns, path);

/** Each group has a `title`, and `shots` with a `buffer` and its `width`. The shots of a group get the same scale. */
export function saveGroups(page, groups, columns, path) {
  const figure = ({ title, shots }) => `<figcaption>${title}</figcaption>${shots.map(({ buffer, width }) => image(buffer, width)).join("")}`;
  return save(page, groups.map(figure), columns, path);
}
