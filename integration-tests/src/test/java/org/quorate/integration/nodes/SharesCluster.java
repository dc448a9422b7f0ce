package org.quorate.integration.nodes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a class the {@link SharedCluster} as a parameter of type {@link TestCluster}: once in {@code @BeforeAll}, or reset for each test method
 * that declares it. The tag makes {@code .ci/run} start such classes in one JVM.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("shares-cluster")
@ExtendWith(SharedCluster.Resolver.class)
@interface SharesCluster {}
