  <version>${revision}</version>
  <packaging>pom</packaging>

  <modules>
    <module>core</module>
    <module>cluster</module>
    <module>rest</module>
    <module>archive</module>
  </modules>

  <properties>
    <!-- The version of the product, its bundles and its exported packages. -->
    <revision>1.0.0</revision>
    <jackson.version>2.22.4</jackson.version>
    <jackson-annotations.version>2.22</jackson-annotations.version>
