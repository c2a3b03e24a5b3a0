package io.kay.cluster.hosting;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.Cluster;
import io.kay.cluster.FixedDomains;
import io.kay.internal.memory.MemoryBudget;

/**
 * A {@code kay.memory-limit} that was chosen for each domain, as releases up to Cedar count it. Their state may be
 * many times as large, so that one value keeps its meaning. Each pod passes it on in a comment of the labels that it
 * saves; a label without that comment comes from such a version.
 *
 * @param bytes 0 if there is none
 */
record InheritedLimit(long bytes) {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);
    private static final String COMMENT = "# memory limit for each domain: ";
    private static final Pattern LINE = Pattern.compile("(?m)^" + COMMENT + "(\\d{1,18})$");

    /** Finds it, and tells the budget if it is the present setting. */
    static InheritedLimit apply(FixedDomains domains, MemoryBudget budget) {
        long setting = budget.setting();
        if (setting == 0) {
            return new InheritedLimit(0);
        }
        long inherited = 0;
        for (int domain : domains.store().domains()) {
            long found = domains.store().label(domain).map(label -> in(label).orElse(setting)).orElse(0L);
            inherited = inherited == setting || found == 0 ? inherited : found;
        }
        if (inherited == setting && domains.count() > 1) {
            budget.countSettingPerDomain();
            LOG.warn("kay.memory-limit={} counts for each domain, as it did when this state was stored, and the pod may"
                    + " take {} bytes. Any other value counts for the whole pod. Remove it, or set what all domains of"
                    + " a pod may take, such as {}", setting, budget.limit(),
                    Math.min(budget.limit(), setting * domains.count()));
        }
        return new InheritedLimit(inherited);
    }

    private static Optional<Long> in(String label) {
        Matcher line = LINE.matcher(label);
        return line.find() ? Optional.of(Long.parseLong(line.group(1))) : Optional.empty();
    }

    String addTo(String label) {
        return label + COMMENT + bytes + "\n";
    }
}
