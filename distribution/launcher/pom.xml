<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>org.quorate.launcher</artifactId>
  <name>Quorate :: launcher</name>
  <description>Starts a node. A plain jar on the class path, not a bundle.</description>

  <dependencies>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.node.runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.support</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.provisioning</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.spi</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.clusterfs</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.config</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.clusterfs.sqlite</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.clusterfs.fuse</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>jakarta.json</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.felix</groupId>
      <artifactId>org.apache.felix.framework</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>org.quorate.launcher</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive combine.self="override">
            <manifestEntries>
              <!-- For bundles that call C: epoll, SQLite, /dev/fuse. -->
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              <!-- What only import, export, pvecm add and the mount guard need is that of the node. -->
              <Class-Path>org.quorate.api.jar ../system/org.quorate.node.runtime-${project.version}.jar ../system/org.quorate.support-${project.version}.jar ../system/org.quorate.pve.formats-${project.version}.jar ../system/org.quorate.provisioning-${project.version}.jar org.quorate.config.jar org.quorate.clusterfs.jar org.apache.felix.framework.jar ../system/org.quorate.spi-${project.version}.jar ../system/org.quorate.clusterfs.sqlite-${project.version}.jar ../system/org.quorate.clusterfs.fuse-${project.version}.jar ../system/sqlite-jdbc-${sqlite.version}.jar ../system/jakarta.json-${parsson.version}.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
