# ./dev site builds and tests the site. scripts/site/hooks.py collects the pages from the whole project.
site_name: sidestep
site_description: The MQFaultStrategy of RocketMQ in C++, formally checked
site_dir: build/site/html
use_directory_urls: false
hooks: [scripts/site/hooks.py]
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
      separator: '[\s\u200b\u3000-\u303f\uff01-\uff1f,:;!?=\[\]()"`/]+|\.(?!\d)'  # jieba puts U+200B between Chinese words

markdown_extensions:
  - tables
  - md_in_html
  - toc: {permalink: true, slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}}  # the anchors of GitHub
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}]

nav:
  - Start: README.md
  - Playground: docs/playground.md
  - Use the core: docs/use-the-core.md
  - The rule:
      - docs/rule.md
      - spec/classic.md
      - spec/modern.md
      - spec/send.md
      - spec/strict/fault-table.md
      - spec/strict/selection.md
      - spec/strict/send.md
      - docs/properties.md
  - Test your port:
      - docs/test-your-port.md
      - spec/guarantees.md
  - Test your client:
      - docs/test-your-client.md
      - spec/check.md
  - Findings:
      - docs/findings.md
      - docs/clients.md
      - docs/java-bugs.md
      - docs/java-advice.md
      - docs/simulator.md
  - The producer:
      - docs/producer.md
      - docs/real-servers.md
      - docs/speed.md
  - Reference:
      - spec/README.md
      - spec/vocabulary.md
      - spec/route.md
      - spec/validation.md
      - spec/producer.md
      - docs/wire-format.md
      - spec/releases.md
      - spec/reports.md
      - CHANGELOG.md
  - How it is checked:
      - docs/testing.md
      - formal/classic/README.md
      - formal/modern/README.md
      - formal/strict/README.md
      - CONTRIBUTING.md
      - SECURITY.md
  - 中文:
      - 简介: README.zh-CN.md
      - docs/java-advice.zh-CN.md
