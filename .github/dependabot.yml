# What packages download is not covered here: see "Pins" in docs/develop/release.md.
version: 2
updates:
  - package-ecosystem: maven
    directories: ["/", "/pipelines/delivery/sample"]
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: docker
    directory: /examples/shop/api
    schedule:
      interval: monthly
  - package-ecosystem: docker-compose
    directory: /examples/shop
    schedule:
      interval: monthly
