package io.kay.spring.boot.transaction;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.internal.dispatch.plain.EffectScan;
import io.kay.internal.dispatch.plain.EffectScan.Call;
import io.kay.internal.guard.ActorClasses;

/** Tells an {@link EffectScan} which of Spring's beans are harmless, and what lies behind proxies and events. */
record SpringBeans(ApplicationContext context) implements EffectScan.Beans {

    /** The methods that only compute, read or observe. A tilde stands for Spring's package. */
    private static final Pattern HARMLESS = pattern("(org\\.(slf4j|apache\\.(commons\\.logging|logging\\.log4j)"
            + "|jboss\\.logging|aspectj\\.lang)|io\\.(micrometer|opentelemetry)|jakarta\\.validation"
            + "|~(ui|validation|data\\.domain|core\\.(env|convert)|security\\.(core|crypto)|web\\.util"
            + "|context\\.i18n))\\..*|(com\\.fasterxml|tools)\\.jackson\\..*\\.(?!writeValues?$)[\\w<>]+"
            + "|org\\.aopalliance\\.intercept\\.(\\w*Invocation|Joinpoint)\\.\\w+"
            + "|com\\.google\\.common\\.(base\\.|collect\\.Immutable).*"
            + "|org\\.apache\\.commons\\.lang3\\.\\w+Utils\\.\\w+"
            + "|~(util\\.(Assert|\\w+Utils(?<!(Copy|System|Stream|Reflection)Utils))|context\\.MessageSource"
            + "|http\\.(Http(Status\\w*|Headers)|ResponseEntity.*|ProblemDetail|MediaType)"
            + "|transaction\\.(TransactionStatus|TransactionExecution))\\.[\\w<>]+"
            + "|(~(web\\.(multipart|context\\.request)|transaction\\.(support|interceptor))|jakarta\\.servlet)\\..*"
            + "\\.(get|is|current)[A-Z]\\w*|~transaction\\.support\\.\\w+\\.registerSynchronization"
            + "|(~jdbc\\.core|jakarta\\.persistence)\\..*"
            + "\\.(?!\\w*[uU]pdate|execute|call|persist|merge|remove)[\\w<>]+");
    private static final Pattern HARMLESS_ADVICE = pattern("io\\.(kay|micrometer)\\..*|~(transaction|cache|validation"
            + "|security|dao|resilience|retry|aop\\.(support|interceptor\\.Expose))\\.?.*");
    /** These hear of all events, and pass on only those of their own project. */
    private static final Pattern OWN_LISTENERS = pattern("(io\\.kay|~(boot|security|test|cloud))\\..*");
    private static final Pattern READS_REPOSITORY =
            Pattern.compile("(find(?!And[A-Z])|read|get|query|search|stream|count|exists).*");
    private static final Method INTERCEPT =
            ClassUtils.getMethod(MethodInterceptor.class, "invoke", MethodInvocation.class);
    private static final Method LISTEN =
            ClassUtils.getMethod(ApplicationListener.class, "onApplicationEvent", ApplicationEvent.class);

    private static Pattern pattern(String names) {
        return Pattern.compile(names.replace("~", "org\\.springframework\\."));
    }

    @Override
    public boolean isHarmless(Class<?> owner, String method) {
        return onlyComputes(owner, method);
    }

    static boolean onlyComputes(Class<?> owner, String method) {
        return Throwable.class.isAssignableFrom(owner) || HARMLESS.matcher(owner.getName() + "." + method).matches()
                || ActorClasses.hierarchy(owner)
                        .anyMatch(type -> HARMLESS.matcher(type.getName() + "." + method).matches()
                                && type.getName().matches("(org\\.springframework|jakarta)\\..*")
                                && Stream.of(type.getMethods()).anyMatch(each -> each.getName().equals(method)));
    }

    @Override
    public @Nullable List<Call> behind(Object receiver, Method method, @Nullable Class<?> argument) {
        if (receiver instanceof ApplicationEventPublisher && method.getName().equals("publishEvent")) {
            return listeners(argument);
        } else if (receiver instanceof TransactionTemplate template && method.getName().startsWith("execute")) {
            requirePart(template, "A TransactionTemplate");
            return List.of();
        } else if (isA(receiver, "io\\.kay\\.repository\\..*")
                || isA(receiver, "org\\.springframework\\.data\\.repository\\.Repository")) {
            return ofRepository(receiver, method);
        }
        return receiver instanceof Advised proxy && AopUtils.isAopProxy(receiver) ? behindProxy(proxy, method) : null;
    }

    private static List<Call> behindProxy(Advised proxy, Method method) {
        List<Call> calls = new ArrayList<>();
        for (Advice advice : advices(proxy, method)) {
            TransactionAttributeSource source =
                    advice instanceof TransactionInterceptor own ? own.getTransactionAttributeSource() : null;
            TransactionAttribute its = source == null ? null
                    : source.getTransactionAttribute(declaration(proxy, method), proxy.getTargetClass());
            if (its != null) {
                if (its.getLabels().contains(Repetitions.LABEL)) {
                    return List.of();
                }
                requirePart(its, name(proxy, method));
            }
            calls.addAll(codeOf(advice, proxy, method));
        }
        calls.add(new Call(target(proxy, method), declaration(proxy, method)));
        return Collections.unmodifiableList(calls);
    }

    private static boolean isA(Object bean, String names) {
        return ActorClasses.hierarchy(bean.getClass()).anyMatch(type -> type.getName().matches(names));
    }

    /** A default method has code of its own, which is found in the interface. */
    private static @Nullable List<Call> ofRepository(Object repository, Method method) {
        Method declared = declaration(repository, method);
        if (declared.isDefault()) {
            return null;
        } else if (isA(repository, "io\\.kay\\.repository\\..*")
                || READS_REPOSITORY.matcher(method.getName()).matches()) {
            return List.of();
        }
        throw EffectScan.effect("it uses " + declared.getDeclaringClass().getSimpleName() + "." + method.getName());
    }

    /** The method as the application has declared it, and not as a proxy repeats it. */
    private static Method declaration(Object proxy, Method method) {
        return ActorClasses.methods(proxy.getClass())
                .filter(each -> each.getDeclaringClass() != proxy.getClass() && each.getName().equals(method.getName())
                        && List.of(each.getParameterTypes()).equals(List.of(method.getParameterTypes()))
                        && each.getReturnType() == method.getReturnType())
                .findFirst()
                .orElse(method);
    }

    private static void requirePart(TransactionDefinition definition, String name) {
        int propagation = definition.getPropagationBehavior();
        if (!definition.isReadOnly() && (propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                || propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED)) {
            throw EffectScan.effect(name + " may write outside the transaction");
        }
    }

    private static Object target(Advised proxy, Method method) {
        try {
            return Objects.requireNonNull(proxy.getTargetSource().getTarget());
        } catch (Exception _) { // it has none, as the proxy of an HTTP interface
            throw EffectScan.effect("it uses " + name(proxy, method));
        }
    }

    private static String name(Advised proxy, Method method) {
        return declaration(proxy, method).getDeclaringClass().getSimpleName() + "." + method.getName();
    }

    /** The code of those that come after kay's own, and so run in each repetition. */
    List<Call> innerInterceptors(Object proxy, Method method) {
        if (!(proxy instanceof Advised advised)) {
            throw EffectScan.effect("its proxy does not show its interceptors");
        }
        return advices(advised, method).stream()
                .dropWhile(advice -> !(advice instanceof MethodTransactions))
                .flatMap(advice -> codeOf(advice, advised, method).stream())
                .toList();
    }

    private static List<Advice> advices(Advised proxy, Method method) {
        Method declared = declaration(proxy, method);
        Class<?> type = Objects.requireNonNullElse(proxy.getTargetClass(), declared.getDeclaringClass());
        return Stream.of(proxy.getAdvisors())
                .filter(advisor -> !(advisor instanceof PointcutAdvisor some)
                        || (some.getPointcut().getClassFilter().matches(type)
                                && some.getPointcut().getMethodMatcher().matches(declared, type)))
                .map(Advisor::getAdvice)
                .toList();
    }

    private static List<Call> codeOf(Advice advice, Advised proxy, Method method) {
        String name = advice.getClass().getName();
        if (name.startsWith("org.springframework.aop.aspectj.") && advice instanceof AbstractAspectJAdvice aspect) {
            return List.of(
                    new Call(aspect.getAspectInstanceFactory().getAspectInstance(), aspect.getAspectJAdviceMethod()));
        } else if (HARMLESS_ADVICE.matcher(name).matches()) {
            return List.of();
        } else if (advice instanceof MethodInterceptor && !name.startsWith("org.springframework.")) {
            return List.of(new Call(advice, INTERCEPT));
        }
        throw EffectScan.effect(name(proxy, method) + " goes through the " + advice.getClass().getSimpleName());
    }

    /**
     * Those that run before the transaction has ended.
     *
     * @param event null if it may be of any class
     */
    private List<Call> listeners(@Nullable Class<?> event) {
        List<Call> calls = new ArrayList<>();
        for (ApplicationContext each = context; each instanceof AbstractApplicationContext known; each =
                each.getParent()) {
            for (ApplicationListener<?> listener : List.copyOf(known.getApplicationListeners())) {
                if (hears(listener, event) && !(listener instanceof TransactionalApplicationListener<?> later
                        && later.getTransactionPhase() != TransactionPhase.BEFORE_COMMIT)) {
                    Call call = listener instanceof ApplicationListenerMethodAdapter adapter
                            ? new Call(beanOf(adapter), adapter.getTargetMethod())
                            : new Call(listener, LISTEN);
                    if (!OWN_LISTENERS.matcher(call.receiver().getClass().getName()).matches()) {
                        calls.add(call);
                    }
                }
            }
        }
        return calls;
    }

    private static boolean hears(ApplicationListener<?> listener, @Nullable Class<?> event) {
        if (event != null) {
            return new GenericApplicationListenerAdapter(listener)
                    .supportsEventType(ApplicationEvent.class.isAssignableFrom(event) ? ResolvableType.forClass(event)
                            : ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, event));
        }
        Class<?> taken = listener instanceof ApplicationListenerMethodAdapter adapter
                ? Stream.of(adapter.getTargetMethod().getParameterTypes()).findFirst().orElse(Object.class)
                : ResolvableType.forInstance(listener).as(ApplicationListener.class).getGeneric().toClass();
        // Only Spring publishes its own events, and its own listeners wait for those.
        return (taken == ApplicationEvent.class || taken == PayloadApplicationEvent.class
                || !taken.getName().startsWith("org.springframework."))
                && (listener instanceof ApplicationListenerMethodAdapter
                        || !listener.getClass().getName().startsWith("org.springframework."));
    }

    private static Object beanOf(ApplicationListenerMethodAdapter listener) {
        Method getter = Objects
                .requireNonNull(ReflectionUtils.findMethod(ApplicationListenerMethodAdapter.class, "getTargetBean"));
        ReflectionUtils.makeAccessible(getter);
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(getter, listener));
    }
}
