    <dependency>
      <groupId>org.quorate</groupId>
      <artifactId>org.quorate.transport.kit</artifactId>
      <scope>test</scope>
    </dependency>
