package org.quorate.integration.site;

import org.junit.jupiter.api.Tag;

@Tag("system")
@Tag("safety")
class SiteBootTest extends OnSite implements BootCases {}
