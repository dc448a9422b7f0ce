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
  <artifactId>org.quorate.cli</artifactId>
  <name>Quorate :: command line</name>
  <description>quorate, pvecm and the corosync tools. A plain jar on the class path, not a bundle.</description>

  <dependencies>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.inventory</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.access</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.support</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.pve.formats</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.launcher</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.shell</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.netcheck</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.events</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.plugins</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.health</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.quorum</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>org.quorate.cli</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive combine.self="override">
            <manifestEntries>
              <Main-Class>org.quorate.cli.Main</Main-Class>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              <Class-Path>org.quorate.launcher.jar org.quorate.shell.jar org.quorate.netcheck.jar ../system/org.quorate.events-${project.version}.jar ../system/org.quorate.health-${project.version}.jar org.quorate.quorum.jar picocli.jar ../system/org.quorate.plugins-${project.version}.jar ../system/org.quorate.operations-${project.version}.jar org.quorate.tools.jar commons-compress.jar commons-io.jar commons-lang3.jar ../system/org.apache.felix.cm.json-${cm-json.version}.jar ../system/org.osgi.util.converter-${osgi-converter.version}.jar ../system/org.osgi.util.function-${osgi-function.version}.jar</Class-Path>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
