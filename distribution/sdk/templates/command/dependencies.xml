    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.plugin.kit</artifactId>
      <scope>test</scope>
    </dependency>
