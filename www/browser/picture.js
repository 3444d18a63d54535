// Loads the script that saves pictures when it is first needed.

const load = () => import(netsplitAddress.fileUrl("generated/export.js"));

globalThis.netsplitPicture = async (frame, title, format) => (await load()).drawStill(frame, title, format);
globalThis.netsplitFrames = async (frame, runs, label, isPressed) => (await load()).drawFrames(frame, runs, label, isPressed);
globalThis.netsplitCaption = async (frame) => (await load()).readCaption(frame);
