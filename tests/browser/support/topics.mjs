// Says which topics test a source file. A topic is one file of browser tests, such as `task/debugger`.

// A file belongs to every topic that lists a part of its path.
export const SOURCES = {
  "embed/embed": "www/embed.js boot/host browser/embedded browser/accent pages/frame styles/embed.css app/src/player_main",
  "embed/guest": "browser/guest boot/host hooks/visibility",
  "embed/links": "browser/links store/carried",
  "embed/markup": "controls/markdown src/highlight sim-wasm/links/src/",
  "embed/menu": "components/embed/ strings/embed embed_starts styles/embed-menu styles/poster",
  "embed/phone": "styles/embed.css",
  "embed/theme": "hooks/theme styles/tokens",
  "project/files": "editor/file state/files editor/project",
  "project/hunt": "failures/hunt state/hunt hunt_jobs page_hunt judge/src/hunt/",
  "project/invariants": "failures/invariant session/invariant python/src/invariants/",
  "project/modules": "editor/module hooks/module store/module supervisor/modules module-files worker/modules styles/module strings/external",
  "project/stages": "/stages.rs course/projects editor/empty figure_table strings/project styles/project",
  "session/access": "styles/session styles/guide styles/stage",
  "session/actions": "components/session/ session/commands cluster/gestures styles/menu sim-wasm/live/src/",
  "session/code": "session/code sandbox/setup sandbox/fields",
  "session/demos": "src/session/ pages/demo pages/home pages/inline_demo strings/session styles/home styles/front",
  "session/keys": "components/presenter/ controls/keys",
  "session/live-replay": "sim-wasm/engine/src/",
  "session/live-run": "pages/task_run/ session/judged session/pair strings/live_run styles/live-run",
  "session/pictures": "picture/src/data/ components/drawing browser/picture styles/picture",
  "session/presenter": "components/presenter/ session/slides strings/presenter styles/presenter",
  "session/recovery": "session/worker hooks/session",
  "session/sandbox": "pages/sandbox/ styles/sandbox",
  "session/scenes": "session/steps session/slider session/guide tracks/src/demo/",
  "session/verdict": "sandbox/verdict styles/verdict",
  "session/whiteboard": "presenter/controls cluster/gestures session/request_body",
  "site/boot": "www/boot/ www/index.html styles/boot",
  "site/colours": "data/symbol styles/forced-colours styles/tokens editor/theme",
  "site/crash": "boot/crash boot/notice",
  "site/devices": "controls/keys controls/splitter",
  "site/everyday": "src/route boot/address browser/print browser/forms controls/copy styles/print",
  "site/hosting": "www/404 www/precompress www/stamp",
  "site/loading": "src/supervisor/ www/worker/ src/fetch src/content hooks/load",
  "site/manual": "pages/manual styles/manual tracks/src/manual/",
  "site/offline": "www/service-worker browser/offline browser/file-hash www/stamp",
  "site/overview": "pages/course/ state/course store/path strings/course styles/course",
  "site/pages": "src/prerender browser/handover boot/still www/previews styles/still netsplit/pages/src/",
  "site/place": "browser/place task/navigation",
  "site/program": "finished_run finished-run site/serve",
  "site/run-list": "/run_list",
  "site/single-file": "www/single/ common/publish/src/ site/single.rs",
  "site/smoke": "playground-ui/app/ /lazy.rs www/parts",
  "site/start": "www/start/",
  "site/theory": "pages/linearizable/ strings/linearizable styles/history",
  "site/tracks": "pages/track styles/track",
  "site/translation": "browser/translation",
  "site/zoom": "styles/base",
  "task/attention": "/attention browser/focus header/hunts",
  "task/cases": "lesson/case course/cases",
  "task/cluster": "components/cluster/ picture/src/cluster/ src/player/ hooks/player strings/cluster styles/cluster",
  "task/debugger": "/debugger strings/why judge/src/debug judge/src/why",
  "task/disk": "disk_view strings/disk styles/disk",
  "task/earlier-code": "earlier_code store/earlier strings/earlier state/culprit",
  "task/editor": "www/editor/ src/editor.rs styles/editor styles/reference",
  "task/editor-knowledge": "www/editor/",
  "task/failures": "components/failures/ state/failures/ failure_jobs strings/failures styles/failures picture/src/operations/ judge/src/shrink judge/src/story/",
  "task/folds": "time_scale results/output styles/output",
  "task/given": "components/editor/ editor/functions",
  "task/hostile": "supervisor/core results/diagnostics sim-wasm/worker/src/",
  "task/layout": "task/columns task/layout task/panes task/keys state/workbench task_tools controls/splitter styles/task-layout styles/run-pane",
  "task/lesson": "components/lesson/ lesson_pane pages/glossary styles/lesson.css",
  "task/modules": "node_programs run_options",
  "task/more": "components/header/ controls/more controls/popup styles/header styles/more",
  "task/pictures": "lesson/figure lesson_figures player/pictures styles/lesson-figure",
  "task/results": "components/results/ task/controller task/run_ parallel_run state/task state/runs state/report strings/task styles/results",
  "task/run-view": "/run_view components/diagram/ src/describe/ picture/src/renderer styles/run-view styles/diagram styles/events",
  "task/tasks": "similar_mistakes",
  "task/trade-off": "/tradeoff store/best",
  "task/visits": "visits.rs resumed_hunts",
  "teach/class": "/classroom store/assignment styles/grades common/grading/src/",
  "teach/own-course": "netsplit/src/site/",
  "teach/own-demo": "pages/make_demo/ store/demos strings/authoring styles/maker",
  "walk/oracles": "tests/browser/walk/",
  "walk/walk": "tests/browser/walk/ task/controller",
  "work/backup": "store/backup store/record header/backup",
  "work/hand-in": "classroom/hand_in classroom/assignment store/passes",
  "work/standing": "/standing store/hunts background_hunts",
  "work/storage": "src/store/ hooks/autosave hooks/storage editor/versions strings/saving styles/saving",
  "work/versions": "/versions.rs version_list editor/replacement",
};

// The other files of the page and of the tests are shared by many topics. This one opens every page.
const SHARED_TOPIC = "site/smoke";
const SHARED_FILE = /^(playground-ui|www|tests\/browser)\//;
const TEST_FILE = /^tests\/browser\/(.*)\.test\.mjs$/;

export function topicsOf(path) {
  const testFile = path.match(TEST_FILE);
  if (testFile) return [testFile[1]];
  const listsPath = (topic) => SOURCES[topic].split(" ").some((part) => path.includes(part));
  const isSource = SHARED_FILE.test(path) || path.includes("/src/");
  const topics = isSource ? Object.keys(SOURCES).filter(listsPath) : [];
  return topics.length === 0 && SHARED_FILE.test(path) ? [SHARED_TOPIC] : topics;
}
