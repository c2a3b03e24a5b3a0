/** Off-heap actors, messages and workers. An application opens each package with actor types to this module. */
@SuppressWarnings({"module", "requires-automatic"}) // kay's other modules are built later; Reactor declares none
module io.kay.engine {
    requires jdk.management;
    requires jdk.unsupported;
    requires org.jctools.core.jdk11;
    requires org.slf4j;
    requires static java.sql;
    requires static org.jspecify;
    requires static org.reactivestreams;
    requires static reactor.core;

    // For users
    exports io.kay;
    exports io.kay.annotation;
    exports io.kay.api;
    exports io.kay.commits;
    exports io.kay.domain;
    exports io.kay.engine;
    exports io.kay.failure;
    exports io.kay.hidden;
    exports io.kay.index;
    exports io.kay.inspect;
    exports io.kay.migration;
    exports io.kay.parking;
    exports io.kay.placement;
    exports io.kay.query;
    exports io.kay.reactive;
    exports io.kay.sim;
    exports io.kay.stale;
    exports io.kay.subscription;
    exports io.kay.transaction;
    exports io.kay.upgrade;
    exports io.kay.value;

    // For generated code
    exports io.kay.dispatch;
    exports io.kay.form;
    exports io.kay.message;
    exports io.kay.message.schema;
    exports io.kay.plain;
    exports io.kay.state;

    // Internal but for the types that their @Internal excepts, which the API hands to users
    exports io.kay.lifecycle;
    exports io.kay.link;
    exports io.kay.persistence;
    exports io.kay.remote;
    exports io.kay.route;
    exports io.kay.turn;

    // For kay's other modules
    exports io.kay.commit to io.kay.cluster, io.kay.test;
    exports io.kay.copy to io.kay.cluster, io.kay.jdbc, io.kay.spring.boot.autoconfigure;
    exports io.kay.door to io.kay.cluster, io.kay.jdbc, io.kay.test;
    exports io.kay.durability to io.kay.events, io.kay.spring.boot.autoconfigure;
    exports io.kay.emit to io.kay.gateway, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.extension
            to io.kay.bookings, io.kay.events, io.kay.gateway, io.kay.imports, io.kay.spring.boot.autoconfigure,
            io.kay.spring.boot.starter.test, io.kay.test;
    exports io.kay.guard to io.kay.bookings, io.kay.cluster, io.kay.events, io.kay.gateway, io.kay.imports, io.kay.jdbc,
            io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.guest to io.kay.cluster, io.kay.gateway, io.kay.spring.boot.autoconfigure;
    exports io.kay.inbox to io.kay.cluster, io.kay.gateway, io.kay.test;
    exports io.kay.inspect.diagnosis to io.kay.spring.boot.autoconfigure;
    exports io.kay.link.endpoint to io.kay.cluster, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.link.stream to io.kay.cluster, io.kay.test;
    exports io.kay.parking.run to io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.redact
            to io.kay.bookings, io.kay.events, io.kay.imports, io.kay.jdbc, io.kay.spring.boot.autoconfigure,
            io.kay.test;
    exports io.kay.reply to io.kay.bookings, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.sample to io.kay.spring.boot.autoconfigure;
    exports io.kay.storage.commit to io.kay.cluster, io.kay.test;
    exports io.kay.storage.file to io.kay.cluster, io.kay.jdbc, io.kay.test;
    exports io.kay.storage.image to io.kay.cluster;
    exports io.kay.storage.log to io.kay.jdbc;
    exports io.kay.storage.migration to io.kay.cluster, io.kay.events, io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.storage.snapshot to io.kay.test;
    exports io.kay.storage.start to io.kay.cluster, io.kay.jdbc, io.kay.spring.boot.autoconfigure;
    exports io.kay.store to io.kay.cluster, io.kay.test;
    exports io.kay.timer to io.kay.test;
    exports io.kay.turn.run to io.kay.test;
    exports io.kay.turn.transaction to io.kay.spring.boot.autoconfigure, io.kay.test;
    exports io.kay.turn.transaction.lambda to io.kay.spring.boot.autoconfigure;
    exports io.kay.turn.transaction.migration to io.kay.spring.boot.autoconfigure;
    exports io.kay.worker to io.kay.cluster, io.kay.test;

    uses io.kay.plain.CallChecks.Provider;
}
