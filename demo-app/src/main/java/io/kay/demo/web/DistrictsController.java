package io.kay.demo.web;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import io.kay.demo.city.Borders;
import io.kay.demo.city.Conservation;
import io.kay.demo.city.Report;
import io.kay.demo.city.Reporter;

/** The districts, the machines that own them, and the conservation law over all of them. */
@RestController
@RequestMapping("/api")
class DistrictsController {

    private final Borders borders;
    private final Reporter reporter;

    DistrictsController(Borders borders, Reporter reporter) {
        this.borders = borders;
        this.reporter = reporter;
    }

    /**
     * A district.
     *
     * @param machine who owns it; empty if there is one machine only
     * @param state home, there, paused or missing
     * @param home whether it is that of this machine, even if that is paused
     * @param page address of its machine's page; empty if it is missing
     * @param links to the other machines
     */
    record DistrictView(String machine, String state, boolean home, String page, long users, double ticksPerSecond,
            List<Report.Link> links) {}

    /** From west to east. */
    @GetMapping("/districts")
    List<DistrictView> districts() {
        return IntStream.range(0, borders.machines().size()).mapToObj(this::view).toList();
    }

    private DistrictView view(int district) {
        return reporter.newest(district)
                .map(report -> new DistrictView(report.machine(), state(report), district == borders.home(),
                        report.page(), report.users(), report.ticksPerSecond(), report.links()))
                .orElseGet(() -> new DistrictView(borders.machines().get(district), "missing", false, "", 0, 0,
                        List.of()));
    }

    private String state(Report report) {
        return report.paused() ? "paused" : report.district() == borders.home() ? "home" : "there";
    }

    /**
     * The conservation law over all machines.
     *
     * @param missing names of those that are silent
     */
    record ConservationView(long usersAlive, long usersOnRoads, long onTheirWay, long elsewhere, long registered,
            boolean holds, List<Conservation.Border> borders, List<String> missing) {}

    @GetMapping("/conservation")
    CompletableFuture<ConservationView> conservation() {
        return reporter.conservation()
                .thenApply(law -> new ConservationView(law.usersAlive(), law.usersOnRoads(), law.onTheirWay(),
                        law.elsewhere(), law.registered(), law.holds(), law.borders(), missing()));
    }

    private List<String> missing() {
        return IntStream.range(0, borders.machines().size())
                .filter(district -> reporter.newest(district).isEmpty())
                .mapToObj(borders.machines()::get)
                .toList();
    }
}
