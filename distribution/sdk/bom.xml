<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.quorate</groupId>
  <artifactId>quorate-bom</artifactId>
  <version>@quorate@</version>
  <packaging>pom</packaging>
  <name>Quorate :: BOM</name>
  <description>The versions of the SDK's artifacts, and of the libraries that plugins compile and test against</description>

  <dependencyManagement>
    <dependencies>
__artifacts__

      <!-- Annotations, and APIs that the node provides. -->
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.bundle</artifactId><version>@org.osgi.annotation.bundle@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.annotation.versioning</artifactId><version>@org.osgi.annotation.versioning@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.framework</artifactId><version>@org.osgi.framework@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.cm</artifactId><version>@org.osgi.service.cm@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><version>@org.osgi.service.component@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><version>@org.osgi.service.component.annotations@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.jakartars</artifactId><version>@org.osgi.service.jakartars@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.metatype.annotations</artifactId><version>@org.osgi.service.metatype.annotations@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId><version>@org.osgi.util.function@</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId><version>@org.osgi.util.promise@</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId><version>@org.apache.felix.gogo.runtime@</version></dependency>
      <dependency><groupId>jakarta.ws.rs</groupId><artifactId>jakarta.ws.rs-api</artifactId><version>@jakarta.ws.rs-api@</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>@jspecify@</version></dependency>

      <!-- The libraries of the test kits. -->
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>@assertj-core@</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>@junit-bom@</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
</project>
