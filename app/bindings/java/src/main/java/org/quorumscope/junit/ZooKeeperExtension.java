package org.quorumscope.junit;

import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Implements {@link WithZooKeeper}. All state is in the store of each test, so tests can run in parallel. */
final class ZooKeeperExtension implements ParameterResolver, AfterTestExecutionCallback, AfterEachCallback {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ZooKeeperCluster.class;
    }

    @Override
    public ZooKeeperCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestInstance().isEmpty() || context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "each test has its own ZooKeeperCluster; move the parameter to a test or a @BeforeEach method");
        }
        if (runOf(context).isEmpty()) {
            store(context).put(TestRun.class, new TestRun(context));
        }
        return runOf(context).orElseThrow().cluster;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        runOf(context).ifPresent(TestRun::audit);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        runOf(context).ifPresent(TestRun::finish);
    }

    private static Optional<TestRun> runOf(ExtensionContext context) {
        return Optional.ofNullable(store(context).get(TestRun.class, TestRun.class));
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(ZooKeeperExtension.class));
    }
}
