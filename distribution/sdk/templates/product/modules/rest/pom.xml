<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>__group__</groupId>
    <artifactId>__name__</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>__name__-rest</artifactId>

  <dependencies>
    <dependency>
      <groupId>__group__</groupId>
      <artifactId>__name__-core</artifactId>
      <version>${revision}</version>
    </dependency>
    <dependency>
      <groupId>jakarta.ws.rs</groupId>
      <artifactId>jakarta.ws.rs-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.jakartars</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
