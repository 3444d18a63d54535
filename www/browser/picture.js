// Loads the script that saves pictures when it is first needed.

globalThis.netsplitPicture = async (frame, title, format) => {
  const { draw } = await import(netsplitAddress.fileUrl("generated/export.js"));
  return draw(frame, title, format);
};
