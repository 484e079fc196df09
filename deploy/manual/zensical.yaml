# Zensical's configuration. prepare.py adds the navigation from docs/README.md.
site_name: Cluster API on Kafka
copyright: The licenses of this site's theme and libraries are in assets/licenses.txt.
docs_dir: pages
site_dir: site
use_directory_urls: false
theme:
  custom_dir: theme
  font: false
  favicon: assets/icon.svg
  logo: assets/icon.svg
  features: [navigation.footer, navigation.path]
  palette: {scheme: default}
extra_css: [assets/manual.css]
extra:
  generator: false
markdown_extensions:
- attr_list
- toc: {permalink: true}
