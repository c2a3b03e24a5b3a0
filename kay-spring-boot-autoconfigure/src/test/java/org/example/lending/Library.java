package org.example.lending;

import java.io.IOException;
import java.util.UUID;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.fixtures.CommandServer;
import io.kay.fixtures.Pods;
import io.kay.index.Index;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayRepositoriesAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.spring.boot.transaction.KayTransactionAutoConfiguration;

/** The application of {@link LibraryPodsTests}: a member may have three loans, which only a query can count. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
@ImportAutoConfiguration({KayAutoConfiguration.class, KayClusterAutoConfiguration.class,
        KayStoreAutoConfiguration.class, KayRepositoriesAutoConfiguration.class, KayTransactionAutoConfiguration.class,
        DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class})
@Import(Library.Desk.class)
class Library {

    static final String REFUSED = "refused";

    @ActorType
    static class Member {

        @Key private int number;
        private boolean barred;

        public boolean barred() { return barred; }
    }

    @ActorType
    static class Loan {

        @Key private String code;
        @Index private int member;

        @Spawn
        public void open(int borrower) { member = borrower; }
    }

    static class Desk {

        private final Actors<Member> members;
        private final Actors<Loan> loans;
        private final Loans repository;

        Desk(Actors<Member> members, Actors<Loan> loans, Loans repository) {
            this.members = members;
            this.loans = loans;
            this.repository = repository;
        }

        /** Each run draws another code, so a request that took effect twice would leave a loan that nobody knows. */
        @Transactional("kay")
        String lend(@RequestId String request, int member) {
            if (members.of(member).barred() || repository.countByMember(member) >= 3) {
                throw new RefusedException(REFUSED);
            }
            String code = UUID.randomUUID().toString();
            loans.of(code).open(member);
            return code;
        }
    }

    static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Library.class)
                .web(WebApplicationType.NONE)
                .properties("kay.commits.enabled=true", "kay.failures.policy=undo", "kay.cluster.detection=5s",
                        "kay.cluster.patience=1s")
                .run(arguments);
        new CommandServer(context.getEnvironment().getRequiredProperty("soak.port", Integer.class), path -> {
            try {
                return answer(context, path);
            } catch (RefusedException refusal) {
                return refusal.getMessage();
            }
        });
    }

    private static Object answer(ApplicationContext context, String[] path) {
        return switch (path[0]) {
            case "lend" -> context.getBean(Desk.class).lend(path[2], Integer.parseInt(path[1]));
            case "loans" -> context.getBean(Loans.class)
                    .findByMember(Integer.parseInt(path[1]))
                    .stream()
                    .map(Loans.Code::code)
                    .toArray(String[]::new);
            default -> context.getBean(Cluster.class)
                    .domains()
                    .stream()
                    .map(domain -> new Pods.Domain(domain.number(), domain.owner(), domain.epoch(),
                            domain.state() == ClusterDomain.State.RUNNING))
                    .toArray(Pods.Domain[]::new);
        };
    }
}
