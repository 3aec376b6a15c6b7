version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
    ignore:
      # Later versions miss a break of the API without failing. See the comment in pom.xml.
      - dependency-name: com.github.siom79.japicmp:japicmp-maven-plugin
  - package-ecosystem: npm
    directories: [/.site, /.ci/page]
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule:
      interval: weekly
    groups:
      github-actions:
        update-types: [minor, patch]
