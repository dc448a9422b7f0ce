package org.quorate.integration.site;

import org.junit.jupiter.api.Tag;

@Tag("system")
@Tag("safety")
class SiteCloneTest extends OnSite implements CloneCases {}
