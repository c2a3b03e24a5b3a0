package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;
import io.kay.test.ActorTestFailure;

/** The test that the guide shows, taken from the guide. */
@Slow
class TestingGuideTest {

    private static final String SENDS = "world.send(Buyer.class, customer, buyer -> buyer.parcel(item));";
    private static final String PUBLISHES = "world.publish(new Sold(item));";

    @TempDir Path folder;

    @Test
    void theTestOfTheGuidePasses() throws Exception {
        run(guide(), "ShopTest", "aBuyerOrdersAndTheShopSends");
    }

    @Test
    void theTestOfSeveralMachinesPasses() throws Exception {
        runFragment(1);
    }

    @Test
    void theCrashTestOfTheGuidePasses() throws Exception {
        runFragment(0);
    }

    @Test
    void theTestOfTheGuideFailsIfTheShopPublishesNothing() {
        assertThat(guide()).anyMatch(source -> source.contains(PUBLISHES));

        assertThatThrownBy(() -> run(guide().stream().map(source -> source.replace(PUBLISHES, "")).toList(),
                "ShopTest", "aBuyerOrdersAndTheShopSends"))
                .isInstanceOf(InvocationTargetException.class)
                .cause()
                .hasStackTraceContaining("Sold[item=pear]");
    }

    @Test
    void theTestOfTheGuideFailsIfTheShopSendsNothing() {
        assertThat(guide()).anyMatch(source -> source.contains(SENDS));

        assertThatThrownBy(() -> run(guide().stream().map(source -> source.replace(SENDS, "")).toList(),
                "ShopTest", "aBuyerOrdersAndTheShopSends"))
                .isInstanceOf(InvocationTargetException.class)
                .cause()
                .isInstanceOf(ActorTestFailure.class)
                .hasMessageStartingWith("seed 0, step ")
                .hasMessageContaining("expected Parcel[item=pear], and nothing is left to do");
    }

    private static List<String> guide() {
        return Documentation.blocks(Documentation.root().resolve("docs/testing.md"), "java");
    }

    private void runFragment(int number) throws Exception {
        List<String> sources = new ArrayList<>(Fragments.withClasses(Documentation.root().resolve("docs/testing.md")));
        sources.add("package com.example;\npublic class Further extends ShopTest { void run() { Fragment.run" + number
                + "(kit); } }");
        run(sources, "Further", "run");
    }

    private void run(List<String> sources, String name, String run) throws Exception {
        Documentation.compile(sources, folder);
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Object test = classes.loadClass("com.example." + name).getConstructor().newInstance();
            Method method = test.getClass().getDeclaredMethod(run);
            method.setAccessible(true);
            method.invoke(test);
        }
    }
}
