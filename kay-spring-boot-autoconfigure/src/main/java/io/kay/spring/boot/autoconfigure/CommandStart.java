package io.kay.spring.boot.autoconfigure;

import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.boot.autoconfigure.logging.ConditionEvaluationReportLoggingListener;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Checks an operator's command before any bean exists. A command that runs instead of the application ends the start by
 * an exception, so this also keeps Spring from announcing an error. Spring Boot still reports a real failure.
 */
final class CommandStart implements ApplicationListener<ApplicationContextInitializedEvent> {

    static boolean replacesTheStart(Environment environment) {
        return Stream.of(CommandSetting.SCHEMA, CommandSetting.EXPORT, CommandSetting.DRY_RUN)
                .anyMatch(command -> command.isOn(environment));
    }

    @Override
    public void onApplicationEvent(ApplicationContextInitializedEvent event) {
        ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
        new CommandCheck(environment).check(event.getArgs());
        if (replacesTheStart(environment)
                && event.getApplicationContext() instanceof AbstractApplicationContext context) {
            omitErrorStarting(context);
            omitCancelledRefresh(context, LoggingSystem.get(event.getSpringApplication().getClassLoader()));
        }
    }

    /** With {@code --debug}, the same listener logs the report of conditions instead, so then it stays. */
    private static void omitErrorStarting(AbstractApplicationContext context) {
        Class<?> reporter = ConditionEvaluationReportLoggingListener.class;
        if (!LogFactory.getLog(reporter).isDebugEnabled()) {
            context.getApplicationListeners().removeIf(listener -> listener.getClass().getNestHost() == reporter);
        }
    }

    private static void omitCancelledRefresh(AbstractApplicationContext context, LoggingSystem logging) {
        String logger = context.getClass().getName();
        LoggerConfiguration before = logging.getLoggerConfiguration(logger);
        logging.setLogLevel(logger, LogLevel.ERROR);
        context.addApplicationListener(GenericApplicationListener.forEventType(ApplicationFailedEvent.class,
                _ -> logging.setLogLevel(logger, before == null ? null : before.getConfiguredLevel())));
    }
}
