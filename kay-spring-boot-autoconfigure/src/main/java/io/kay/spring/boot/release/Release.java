package io.kay.spring.boot.release;

import java.io.IOException;
import java.util.Properties;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** Names this build, as the Maven version is the same for all. */
public final class Release {

    /** The last release. A plus says that this build has later changes. */
    public static final String NAME = "Hazel+";

    private static final String UNKNOWN = "unknown";

    /** The commit that was checked out for the build; unknown if the sources came without their history. */
    public static final String COMMIT = readCommit();

    private Release() {}

    private static String readCommit() {
        try {
            Properties git =
                    PropertiesLoaderUtils.loadProperties(new ClassPathResource("git.properties", Release.class));
            return git.getProperty("git.commit.id.abbrev", UNKNOWN);
        } catch (IOException _) {
            return UNKNOWN;
        }
    }
}
