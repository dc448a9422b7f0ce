<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>integration-tests</artifactId>
  <name>Quorate :: integration tests</name>
  <description>Tests inside the framework, with the bundles of the distribution</description>

  <dependencies>
    <!-- The bundles of the distribution, and with them the repository of the resolver. -->
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <exclusions>
        <exclusion>
          <!-- Not a bundle, and its Class-Path only fits the folder lib. -->
          <groupId>org.quorate</groupId>
          <artifactId>org.quorate.launcher</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.quorate</groupId>
          <artifactId>org.quorate.tools</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <dependency>
      <!-- Deployed into running nodes by a test; here so that it is built before. -->
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.example.transport</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- Deployed into a node with the REST API. -->
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.example.rest</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- Deployed into nodes that are in a ring with real corosync nodes. -->
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.probe.group</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.plugin.kit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.transport.kit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.transport.session</artifactId>
    </dependency>
    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- TestPlugin builds bundles from test classes. -->
      <groupId>biz.aQute.bnd</groupId>
      <artifactId>biz.aQute.bndlib</artifactId>
      <version>${bnd.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.osgi</groupId>
          <artifactId>org.osgi.framework</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- PluginAccessTest deploys the Felix Web Console and the two bundles that it needs. -->
    <dependency>
      <groupId>org.apache.felix</groupId>
      <artifactId>org.apache.felix.webconsole</artifactId>
      <version>5.0.12</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.felix</groupId>
      <artifactId>org.apache.felix.inventory</artifactId>
      <version>2.0.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.owasp.encoder</groupId>
      <artifactId>encoder</artifactId>
      <version>1.3.1</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>

    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.framework</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.component</artifactId>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.test.common</artifactId>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.test.junit5</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
    </dependency>
    <dependency>
      <!-- The one inside the plugin refuses this JUnit. -->
      <groupId>biz.aQute.bnd</groupId>
      <artifactId>biz.aQute.tester.junit-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <properties>
    <!-- Rings with real corosync nodes: most of the time they wait, for timeouts or for nothing to happen. -->
    <tests.waiting>org/quorate/integration/corosync/*Test.java</tests.waiting>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-resolver-maven-plugin</artifactId>
        <configuration>
          <failOnChanges>${resolve.failOnChanges}</failOnChanges>
          <bndruns>
            <bndrun>integration-tests.bndrun</bndrun>
          </bndruns>
        </configuration>
        <executions>
          <execution>
            <id>resolve</id>
            <phase>package</phase>
            <goals>
              <goal>resolve</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount>
          <!-- Starts with the long classes in sdk and packages, and ends with the short ones in layers, so both forks stay busy. -->
          <runOrder>reversealphabetical</runOrder>
          <excludes>
            <exclude>${tests.waiting}</exclude>
          </excludes>
          <!-- Short-lived nodes need less CPU time without C2 and with a larger heap. The reference site keeps the shipped heap size. -->
          <environmentVariables>
            <QUORATE_JAVA_OPTS>-XX:TieredStopAtLevel=1 -Xms128m -Xmn64m -Dquorate.syslog.socket=no-syslog</QUORATE_JAVA_OPTS>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>biz.aQute.bnd</groupId>
        <artifactId>bnd-testing-maven-plugin</artifactId>
        <configuration>
          <bndruns>
            <bndrun>integration-tests.bndrun</bndrun>
          </bndruns>
        </configuration>
        <executions>
          <execution>
            <id>testing</id>
            <goals>
              <goal>testing</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- With -Dtest the first run has all that is asked for. -->
      <id>all-tests</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>waiting</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <forkCount>3</forkCount>
                  <!-- By chance the longest are nearly first. -->
                  <runOrder>reversealphabetical</runOrder>
                  <includes>
                    <include>${tests.waiting}</include>
                  </includes>
                  <excludes combine.self="override"/>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
