/** Off-heap actors, messages and workers. An application opens each package with actor types to this module. */
@SuppressWarnings({"module", "requires-automatic"}) // kay's other modules are built later; Reactor declares none
module io.kay.engine {
    requires jdk.management;
    requires jdk.unsupported;
    requires org.jctools.core.jdk11;
    requires org.slf4j;
    requires static java.instrument;
    requires static java.sql;
    requires static org.jspecify;
    requires static org.reactivestreams;
    requires static reactor.core;

    // For users
    exports io.kay;
    exports io.kay.annotation;
    exports io.kay.api;
    exports io.kay.commits;
    exports io.kay.dispatch;
    exports io.kay.domain;
    exports io.kay.engine;
    exports io.kay.failure;
    exports io.kay.hidden;
    exports io.kay.index;
    exports io.kay.inspect;
    exports io.kay.link;
    exports io.kay.message;
    exports io.kay.migration;
    exports io.kay.parking;
    exports io.kay.placement;
    exports io.kay.plain;
    exports io.kay.query;
    exports io.kay.reactive;
    exports io.kay.remote;
    exports io.kay.route;
    exports io.kay.sim;
    exports io.kay.stale;
    exports io.kay.subscription;
    exports io.kay.transaction;
    exports io.kay.upgrade;
    exports io.kay.value;

    // For generated code
    exports io.kay.internal.dispatch;
    exports io.kay.internal.dispatch.plain;
    exports io.kay.internal.message;
    exports io.kay.internal.message.schema;
    exports io.kay.internal.row;
    exports io.kay.internal.row.form;

    // For kay's jars on the class path, which ask EngineModule for the other packages
    exports io.kay.internal.lifecycle;

    // For kay's other modules
    exports io.kay.internal.commit to io.kay.cluster, io.kay.test;
    exports io.kay.internal.door to io.kay.cluster, io.kay.jdbc, io.kay.runs, io.kay.test;
    exports io.kay.internal.emit to io.kay.gateway, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.engine to io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.extension to io.kay.bookings, io.kay.events, io.kay.gateway, io.kay.imports,
            io.kay.spring.boot.autoconfigure, io.kay.spring.boot.starter.test, io.kay.test;
    exports io.kay.internal.guard to io.kay.bookings, io.kay.cluster, io.kay.events, io.kay.gateway, io.kay.imports,
            io.kay.jdbc, io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.inbox to io.kay.cluster, io.kay.gateway, io.kay.test;
    exports io.kay.internal.inspect to io.kay.events, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.inspect.diagnosis to io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.link to io.kay.cluster, io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.link.endpoint to io.kay.cluster, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.link.guest to io.kay.cluster, io.kay.gateway, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.link.stream to io.kay.cluster, io.kay.test;
    exports io.kay.internal.memory to io.kay.cluster, io.kay.runs, io.kay.test;
    exports io.kay.internal.panic to io.kay.runs;
    exports io.kay.internal.reply to io.kay.bookings, io.kay.imports, io.kay.runs, io.kay.spring.boot.autoconfigure,
            io.kay.test;
    exports io.kay.internal.route to io.kay.bookings, io.kay.cluster, io.kay.gateway, io.kay.runs,
            io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.row.redact to io.kay.bookings, io.kay.events, io.kay.imports, io.kay.jdbc,
            io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.sample to io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.step to io.kay.runs;
    exports io.kay.internal.storage.copy to io.kay.cluster, io.kay.jdbc, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.storage.file to io.kay.cluster, io.kay.jdbc, io.kay.runs, io.kay.test;
    exports io.kay.internal.storage.image to io.kay.cluster;
    exports io.kay.internal.storage.migration to io.kay.cluster, io.kay.events, io.kay.spring.boot.autoconfigure,
            io.kay.test;
    exports io.kay.internal.storage.mode to io.kay.events, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.storage.parking to io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.storage.remote to io.kay.cluster, io.kay.jdbc;
    exports io.kay.internal.storage.save to io.kay.cluster, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.storage.start to io.kay.cluster, io.kay.jdbc, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.tick to io.kay.cluster, io.kay.runs, io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.timer to io.kay.runs, io.kay.test;
    exports io.kay.internal.transaction to io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.transaction.lambda to io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.transaction.migration to io.kay.spring.boot.autoconfigure;
    exports io.kay.internal.transaction.rule to io.kay.runs;
    exports io.kay.internal.turn to io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.internal.turn.run to io.kay.runs, io.kay.test;
    exports io.kay.internal.worker to io.kay.cluster, io.kay.runs, io.kay.spring.boot.autoconfigure, io.kay.test;

    uses io.kay.internal.engine.DomainExtension;
    uses io.kay.internal.dispatch.plain.CallChecks.Provider;
}
