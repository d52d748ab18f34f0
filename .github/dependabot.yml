# Once a month, one pull request has all minor and patch updates of npm packages, and one has those of the workflows.
# MongoDB and RabbitMQ are updated by hand, as docs/contributors/releasing.md says.
version: 2
updates:
  - package-ecosystem: npm
    directories: [/, /scripts/site/vitepress]
    schedule: { interval: monthly }
    # Leaves the library's ranges for its peer dependencies as wide as they are.
    versioning-strategy: increase-if-necessary
    commit-message: { prefix: fix }
    groups:
      npm:
        update-types: [minor, patch]
    ignore:
      # The Dockerfile and cli/residents.mjs name Node's major version too.
      - dependency-name: node
        update-types: ["version-update:semver-major"]
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    commit-message: { prefix: test }
    groups:
      actions:
        patterns: ["*"]
