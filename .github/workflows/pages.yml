# Publishes the site on GitHub Pages once it has passed the quick tier. docs/hosting.md says how to turn it on in a fork.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  test:
    # A push to a fork without Pages should not fail.
    if: github.event_name == 'workflow_dispatch' || github.event.repository.has_pages
    uses: ./.github/workflows/test.yml
    with:
      site: true

  publish:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: site
          path: dist
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: publish
        uses: actions/deploy-pages@v5
