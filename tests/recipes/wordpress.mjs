// Runs a copy of Debian's WordPress with a database of its own. It sends no mail and no requests.

import { writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { temporaryFolder } from "../browser/support/folders.mjs";
import { LOOPBACK, freePort, runIn, withServer } from "./tools.mjs";

const config = (port, databasePort) => `<?php
  const DB_HOST = '${LOOPBACK}:${databasePort}', DB_NAME = 'test', DB_USER = 'blog', DB_PASSWORD = '';
  const WP_HOME = 'http://${LOOPBACK}:${port}', WP_SITEURL = WP_HOME;
  const DISABLE_WP_CRON = true, WP_HTTP_BLOCK_EXTERNAL = true;
  $table_prefix = 'wp_';
  function wp_mail() {}
  function get_avatar() {}
  require ABSPATH . 'wp-settings.php';`;

const INSTALL = `const WP_INSTALLING = true;
  require 'wp-load.php';
  require 'wp-admin/includes/upgrade.php';
  wp_install('Blog', 'admin', 'admin@example.org', false);`;

const PUBLISH = `require 'wp-load.php';
  wp_set_current_user(wp_insert_user(['user_login' => $argv[1], 'role' => $argv[1], 'user_pass' => wp_generate_password()]));
  echo get_permalink(wp_insert_post(['post_title' => 'A post', 'post_content' => $argv[2], 'post_status' => 'publish']));`;

async function withDatabase(action) {
  const [folder, port] = [temporaryFolder(), await freePort()];
  const options = ["--no-defaults", `--datadir=${folder}`, `--user=${userInfo().username}`, "--skip-name-resolve"];
  await runIn(folder, "mariadb-install-db", ...options);
  const address = [`--bind-address=${LOOPBACK}`, `--port=${port}`, `--socket=${folder}/socket`];
  await withServer({ folder, port, command: ["mariadbd", ...options, ...address, "--skip-grant-tables"] }, () => action(port));
}

// `action` receives a function that publishes a post as a new user with the given role, and returns the post's URL.
export const withWordPress = (action) =>
  withDatabase(async (databasePort) => {
    const [folder, port] = [temporaryFolder({ "favicon.ico": "" }), await freePort()];
    await runIn(folder, "cp", "--recursive", "--dereference", "/usr/share/wordpress/.", ".");
    writeFileSync(join(folder, "wp-config.php"), config(port, databasePort));
    await withServer({ folder, port, command: ["php", "-S", `${LOOPBACK}:${port}`] }, async () => {
      await runIn(folder, "php", "-r", INSTALL);
      await action((role, content) => runIn(folder, "php", "-r", PUBLISH, role, content));
    });
  });
