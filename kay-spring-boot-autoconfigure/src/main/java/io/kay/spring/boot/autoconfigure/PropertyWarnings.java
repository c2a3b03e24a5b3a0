package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Warns of settings that do not do what they seem to. None is refused, as an application may be running with it. */
final class PropertyWarnings {

    private static final Log logger = LogFactory.getLog(PropertyWarnings.class);

    private PropertyWarnings() {}

    static void log(Environment environment, KayProperties properties) {
        find(environment, properties).forEach(logger::warn);
    }

    static List<String> find(Environment environment, KayProperties properties) {
        List<DeclaredProperty> declared = DeclaredProperty.all(PropertyWarnings.class.getClassLoader());
        Binder binder = Binder.get(environment);
        return Stream.of(UnknownProperties.find(environment, declared), DoubtfulValues.find(binder, declared),
                IneffectiveProperties.find(binder, declared, properties)).flatMap(List::stream).toList();
    }
}
