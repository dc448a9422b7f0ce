<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>__group__</groupId>
    <artifactId>__name__</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>__name__-cluster</artifactId>

  <dependencies>
    <dependency>
      <groupId>__group__</groupId>
      <artifactId>__name__-core</artifactId>
      <version>${revision}</version>
    </dependency>
  </dependencies>
</project>
