  <version>1.0.0</version>

  <properties>
