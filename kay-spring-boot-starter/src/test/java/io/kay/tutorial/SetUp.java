package io.kay.tutorial;

import java.util.List;

/**
 * The set-ups of the manual. Each is the README's service with other dependencies and settings. If there is a file
 * {@code set-ups/NAME.java}, it uses the module as well.
 */
enum SetUp {

    NO_SPRING("traits.md", Web.NONE, "kay-engine", "", ""),
    NO_WEB("commits.md", Web.NONE, "", "", ""),
    WEBFLUX("controllers.md", Web.FLUX, "", "", ""),
    POSTGRESQL("postgresql.md", Web.NONE, "kay-jdbc spring-boot-starter-jdbc", SetUp.DATABASE,
            "claimed in PostgreSQL in epoch 2"),
    PODS("tutorial.md", Web.NONE, "kay-jdbc spring-boot-starter-jdbc kay-cluster", SetUp.DATABASE
            + " kay.store.jdbc.schema=pods kay.cluster.enabled=true kay.cluster.domains=2 kay.cluster.port=7400",
            "Domain 1 was claimed in PostgreSQL"),
    VOTERS("cluster.md", Web.NONE, "kay-cluster",
            "kay.cluster.enabled=true kay.cluster.machine=localhost kay.cluster.port=7402", ""),
    EVENTS("events.md", Web.NONE, "kay-events", "", "heard Rung[bid=500]"),
    BOOKINGS("bookings.md", Web.NONE, "kay-bookings", "", "The seat is taken"),
    IMPORT("import.md", Web.NONE, "kay-import", "", "2 rows: 0 born, 2 existed"),
    REPOSITORIES("queries.md", Web.NONE, "spring-data-commons", "", "auctions at 500: 1"),
    TRANSACTIONS("transactions.md", Web.NONE, "spring-tx", "", "the pair costs 7 and again 7"),
    ACTUATOR("watching.md", Web.NONE, "spring-boot-starter-actuator", "", ""),
    INSPECTOR("inspector.md", Web.MVC, "kay-spring-boot-inspector", SetUp.EXPOSED, ""),
    INSPECTOR_ON_WEBFLUX("inspector.md", Web.FLUX, "kay-spring-boot-inspector", SetUp.EXPOSED, ""),
    BROWSER("browser.md", Web.MVC, "kay-browser spring-boot-starter-websocket", "kay.browser.enabled=true", ""),
    BROWSER_ON_WEBFLUX("browser.md", Web.FLUX, "kay-browser", "kay.browser.enabled=true", ""),
    AOT("reference/spring.md", Web.NONE, "", "", "Starting AOT-processed");

    private static final String DATABASE =
            "kay.storage=jdbc spring.datasource.username=postgres"
                    + " spring.datasource.password=secret spring.datasource.url=jdbc:postgresql://localhost:5432/postgres";
    private static final String EXPOSED = "management.endpoints.web.exposure.include=kay,kayui";

    enum Web {
        NONE, MVC, FLUX
    }

    final String page;
    final Web web;
    /** What the page tells its reader to add. */
    final List<String> dependencies;
    final String properties;
    /** What the log shows after the kill. */
    final String sign;

    SetUp(String page, Web web, String dependencies, String properties, String sign) {
        this.page = page;
        this.web = web;
        this.dependencies = dependencies.replace(' ', '\n').lines().toList();
        this.properties = properties.replace(' ', '\n');
        this.sign = sign;
    }

    /** The others keep their state as {@link #NO_WEB} does. */
    boolean hasItsOwnStorage() {
        return switch (this) {
            case NO_SPRING, NO_WEB, POSTGRESQL, PODS, VOTERS -> true;
            default -> false;
        };
    }

    /** What the log shows if the first process bids 400. */
    String signWithoutKill() {
        return switch (this) {
            case EVENTS -> "heard Rung[bid=400]";
            case BOOKINGS -> "state=CONFIRMED";
            case IMPORT -> "2 rows: 2 born, 0 existed";
            case REPOSITORIES -> "auctions at 500: 0";
            default -> sign;
        };
    }

    List<String> starters() {
        return this == NO_SPRING ? List.of() : switch (web) {
            case NONE -> List.of("kay-spring-boot-starter");
            case MVC -> List.of("kay-spring-boot-starter", "spring-boot-starter-webmvc");
            case FLUX -> List.of("kay-spring-boot-starter", "spring-boot-starter-webflux");
        };
    }
}
