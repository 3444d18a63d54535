# Tests each push to main. If GitHub Pages is on, it publishes the site once that has passed all browser tests.
# docs/hosting.md says how to turn Pages on in a fork.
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
    uses: ./.github/workflows/test.yml
    with:
      site: ${{ github.event_name == 'workflow_dispatch' || github.event.repository.has_pages }}

  publish:
    needs: test
    # A push to a fork without Pages should not fail.
    if: github.event_name == 'workflow_dispatch' || github.event.repository.has_pages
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
