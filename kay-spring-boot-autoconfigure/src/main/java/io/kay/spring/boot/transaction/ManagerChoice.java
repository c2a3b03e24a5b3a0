package io.kay.spring.boot.transaction;

import java.lang.classfile.ClassModel;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.internal.guard.ActorClasses;
import io.kay.spring.boot.transaction.Uses.Kind;

/**
 * Decides whose transaction a method runs in. If its annotation names no manager and the application has another one,
 * that follows from what the method {@linkplain UseScan uses}. So a new manager changes nothing for actors. Any thread.
 */
final class ManagerChoice {

    /** kay's transaction refuses a write through these, whichever managers there are. */
    private static final List<String> SQL = List.of("org.springframework.jdbc.", "java.sql.Connection",
            "java.sql.Statement", "javax.sql.", "jakarta.persistence.", "org.hibernate.Session", "org.jooq.",
            "io.kay.events.TransactionalSender");
    /** These have transactions only if the application has a manager from the same package, or one of JTA. */
    private static final List<String> OTHER_STORES = Stream
            .of("kafka.", "jms.", "amqp.", "pulsar.", "r2dbc.", "data.mongodb.", "data.neo4j.", "data.couchbase.")
            .map("org.springframework."::concat)
            .toList();

    enum Owner {
        KAY,
        /** Its transaction of kay runs within that of the other manager. */
        BOTH,
        /** {@link ForeignTransactions} limits what it does to actors. */
        OTHER,
        /** It runs as if kay were not there. */
        NONE
    }

    /** What changes for a method that is called within a transaction. */
    enum WhenOpen {
        /** Nothing, as its manager is certain or it begins a transaction of its own. */
        SAME,
        /** It needs nothing but actors, so it can be a transaction of kay within any other. */
        JOINS_EITHER,
        /** It may register callbacks or publish events, which must belong to the transaction that is open. */
        FOLLOWS
    }

    /** @param owner the method's manager when no transaction is open */
    record Plan(Owner owner, TransactionalMethod method, WhenOpen whenOpen) {}

    private final TransactionAttributeSource all;
    private final KaysAttributes kays;
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<List<Class<?>>> beanClasses;
    private final Supplier<List<Class<?>>> managers;
    private final Supplier<LibraryUses> libraries;
    private final Map<Class<?>, Optional<ClassModel>> files = new ConcurrentReferenceHashMap<>();
    private final Map<MethodClassKey, Plan> plans = new ConcurrentHashMap<>();

    ManagerChoice(TransactionAttributeSource all, ConfigurableListableBeanFactory beans) {
        this.all = all;
        this.kays = new KaysAttributes(all, beans);
        this.beans = beans;
        this.beanClasses = SingletonSupplier.of(() -> BeanClasses.of(beans));
        this.managers = SingletonSupplier.of(() -> Stream
                .of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, TransactionManager.class, true, false))
                .filter(name -> !name.equals(BeanClasses.MANAGER))
                .<Class<?>>map(name -> Objects.requireNonNullElse(beans.getType(name, false), TransactionManager.class))
                .toList());
        this.libraries = SingletonSupplier.of(() -> new LibraryUses(stores()));
    }

    /** A test slice lacks the managers, so the class path and the property that would bring them count too. */
    private List<String> stores() {
        List<String> names = managers.get().stream().flatMap(ActorClasses::hierarchy).map(Class::getName).toList();
        List<String> stores = new ArrayList<>(SQL);
        OTHER_STORES.stream()
                .filter(store -> names.stream().anyMatch(name -> name.startsWith(store) || name.contains(".jta.")))
                .forEach(stores::add);
        if (beans.getBean(Environment.class).containsProperty("spring.kafka.producer.transaction-id-prefix")) {
            stores.add("org.springframework.kafka.");
        }
        if (!names.isEmpty() || Stream.of("jpa.repository.JpaRepository", "jdbc.core.JdbcAggregateOperations")
                .anyMatch(
                        type -> ClassUtils.isPresent("org.springframework.data." + type, beans.getBeanClassLoader()))) {
            stores.add("org.springframework.data.repository.Repository");
        }
        return List.copyOf(stores);
    }

    /** Returns null for a method that is not transactional, and throws for one that cannot work. */
    @Nullable
    Plan of(Method called, Class<?> type) {
        var key = new MethodClassKey(called, type);
        Plan plan = plans.get(key);
        TransactionAttribute attribute = plan == null ? all.getTransactionAttribute(called, type) : null;
        if (attribute != null) {
            plan = choose(called, type, attribute);
            plans.put(key, plan);
        }
        return plan;
    }

    private Plan choose(Method called, Class<?> type, TransactionAttribute attribute) {
        Class<?> bean = ClassUtils.getUserClass(type);
        Method method = AopUtils.getMostSpecificMethod(called, bean);
        var unchecked = new TransactionalMethod(ClassUtils.getQualifiedMethodName(method, bean), attribute, null);
        String manager = attribute.getQualifier();
        boolean plain = !StringUtils.hasText(manager);
        boolean isKays = kays.hasTransactionAttribute(called, type);
        if (!isKays && (KaysAttributes.isListener(called) || (!plain && isResourceless(manager)))) {
            return new Plan(Owner.NONE, unchecked, WhenOpen.SAME);
        } else if ((isKays && !plain) || !KayTransactionManager.needsTransaction(attribute)) {
            return isKays ? ofKay(called, type, attribute, WhenOpen.SAME)
                    : new Plan(Owner.OTHER, unchecked, WhenOpen.SAME);
        }
        Uses uses = new UseScan(bean, beanClasses.get(), all, libraries.get(), files).of(method);
        if (uses.needsKay() && (uses.write() != null || (!plain && !onlyReadsActors(attribute, uses)))) {
            throw refusal(unchecked.name(), uses, manager);
        } else if (isKays) {
            return ofKay(called, type, attribute, WhenOpen.SAME);
        } else if (uses.has(Kind.ACTORS_SOMEWHERE) && TransactionalMethod.isReactive(method)) {
            throw new IllegalStateException(unchecked.name() + " is @Transactional and uses actors, but returns a "
                    + method.getReturnType().getSimpleName() + ", whose calls to actors cannot be one transaction. Move"
                    + " them to a method with @Transactional(\"kay\") that returns its value. Call that before or after"
                    + " the reactive transaction, in Mono.fromCallable on Schedulers.boundedElastic()");
        }
        // A manager of the application's own may cover what looks like mere computing.
        boolean onlyActors = plain && uses.needsNoOtherManager() && (uses.has(Kind.ACTORS_SOMEWHERE)
                || managers.get().stream().allMatch(each -> each.getName().startsWith("org.springframework.")));
        int propagation = attribute.getPropagationBehavior();
        WhenOpen whenOpen = propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW ? WhenOpen.SAME
                : onlyActors ? WhenOpen.JOINS_EITHER : WhenOpen.FOLLOWS;
        if (!onlyActors && onlyReadsActors(attribute, uses)) {
            return new Plan(Owner.BOTH, unchecked, whenOpen);
        } else if (uses.needsKay() || (onlyActors && uses.has(Kind.ACTORS_SOMEWHERE))
                || (plain && hasNothingToLose(uses))) {
            Plan plan = ofKay(called, type, attribute, whenOpen);
            // The other manager checks that there is a transaction, unless that is one of kay.
            return propagation == TransactionDefinition.PROPAGATION_MANDATORY
                    ? new Plan(Owner.BOTH, plan.method, whenOpen)
                    : plan;
        }
        return new Plan(Owner.OTHER, unchecked, whenOpen);
    }

    private static boolean onlyReadsActors(TransactionAttribute attribute, Uses uses) {
        return attribute.isReadOnly() && uses.has(Kind.ACTORS) && !uses.has(Kind.OUTSIDE)
                && uses.change() == null && uses.write() == null;
    }

    private Plan ofKay(Method called, Class<?> type, TransactionAttribute attribute, WhenOpen whenOpen) {
        return new Plan(Owner.KAY, TransactionalMethod.of(called, type, attribute, beans), whenOpen);
    }

    /** Whether a method may use actors in unknown code, and the other managers would protect nothing of it. */
    private boolean hasNothingToLose(Uses uses) {
        return uses.has(Kind.UNKNOWN) && !uses.has(Kind.STORE) && !uses.has(Kind.OUTSIDE) && !managers.get().isEmpty()
                && managers.get().stream().allMatch(ForeignTransactions::isResourceless);
    }

    private boolean isResourceless(@Nullable String manager) {
        Class<?> type = manager != null && beans.containsBean(manager) ? beans.getType(manager, false) : null;
        return type != null && ForeignTransactions.isResourceless(type);
    }

    private static IllegalStateException refusal(String name, Uses uses, @Nullable String manager) {
        return new IllegalStateException(name + " is @Transactional, and "
                + (uses.change() == null ? "calls actors more than once" : "changes an actor by " + uses.change())
                + ", but it "
                + (uses.write() == null ? "names the manager " + manager : "also writes by " + uses.write())
                + ". No transaction covers both. For one transaction of actors, write @Transactional(\"kay\"), publish"
                + " an event, and write in its listener. "
                + (uses.change() == null ? ForeignTransactions.TO_READ : ForeignTransactions.TO_CHANGE));
    }
}
