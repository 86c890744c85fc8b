# ./dev site builds and tests the site. scripts/site/hooks.py collects the pages from the whole project.
site_name: sidestep
site_description: The MQFaultStrategy of RocketMQ in C++, formally checked
docs_dir: ../../docs
site_dir: ../../build/site/html
use_directory_urls: false
hooks: [hooks.py]
extra:
  repository: !ENV [SIDESTEP_REPOSITORY, ""]  # the public address of the project; it has none yet
extra_css: [assets/site.css]
validation: {omitted_files: warn, absolute_links: warn, unrecognized_links: warn, anchors: warn}

theme:
  name: material
  font: false  # no request to another host
  icon: {logo: material/call-split}
  features: [navigation.tabs, navigation.footer, toc.integrate, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: teal, toggle: {icon: material/weather-night, name: Dark colours}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: teal, toggle: {icon: material/weather-sunny, name: Light colours}}

plugins:
  - search:
      separator: '[\s\u200b\u3000-\u303f\uff01-\uff1f,:;!?=\[\]()"`/]+|--|\.(?!\d)'  # jieba puts U+200B between Chinese words

markdown_extensions:
  - tables
  - toc: {permalink: true, slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}}  # the anchors of GitHub
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}]

nav:
  - Overview:
      - README.md
      - 简介: README.zh-CN.md
      - CHANGELOG.md
  - Stepper: docs/playground.md
  - Guides:
      - docs/building.md
      - docs/use-the-core.md
      - docs/producer.md
      - docs/rule.md
      - docs/test-your-client.md
      - docs/cases.md
      - docs/test-your-port.md
      - docs/test-in-cpp.md
  - API: api/index.html  # see scripts/site/Doxyfile
  - Specification:
      - spec/README.md
      - spec/vocabulary.md
      - spec/invariant.md
      - spec/guarantees.md
      - spec/classic.md
      - spec/modern.md
      - spec/send.md
      - spec/producer.md
      - spec/vectors/README.md
      - spec/vectors/flags.md
      - spec/releases.md
      - spec/strict/README.md
      - spec/strict/fault-table.md
      - spec/strict/selection.md
      - spec/strict/send.md
      - spec/strict/caller.md
      - spec/route.md
      - spec/validation.md
      - docs/wire-format.md
      - spec/check.md
  - Client:
      - client/README.md
      - client/docs/reference.md
      - client/spec.md
      - client/docs/real-servers.md
      - client/docs/speed.md
      - client/docs/internals.md
      - client/docs/testing.md
  - Results:
      - docs/clients.md
      - docs/java-bugs.md
  - Verification:
      - docs/testing.md
      - docs/properties.md
      - proptests/README.md
      - fuzz/README.md
      - model/README.md
      - formal/README.md
      - formal/strict/README.md
      - CONTRIBUTING.md
