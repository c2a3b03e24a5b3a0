@ActorType
@ConvertedBy(CodeText.class)
@KeepHistory("1d")
@KeepArguments
@Publishes($Holder.Opened.class)
public class $Holder {

    public record Opened(String name, $Type item, List<$Marked> list) implements Happened {}

    public record View(String name, $Type item, List<$Marked> list) {}

    public record Paged(String name, $Type item, $Type indexed, List<$Marked> list) {}

    public record State($Type item, $Type untouched, $Type added, $Marked renamed, List<$Marked> list,
            List<$Marked> present, Map<String, $Marked> map) {}

    private World world;
    @Key private String name;
    private int requests;
    // These begin as the zeros of their types, which the test compares.
    @SuppressWarnings("kay") private $Type added; // version 2
    private $Type item;
    @SuppressWarnings("kay") private $Type untouched;
    $Index private $Type indexed;
    private List<$Marked> list = new ArrayList<>();
    private Map<String, $Marked> map = new HashMap<>();
    @SuppressWarnings("kay") private $Unmarked former; // version 1
    @Formerly("former") @SuppressWarnings("kay") private $Marked renamed; // version 2
    private List<$Unmarked> present = new ArrayList<>(); // version 1
    private List<$Marked> present = new ArrayList<>(); // version 2

    static List<$Marked> samples() { return Arrays.asList($Samples); }

    @Spawn
    @SuppressWarnings("kay") // each place is to get a copy of the same value
    public void open($Type item, List<$Marked> list) {
        this.item = item;
        this.list.addAll(list);
        indexed = item;
        map.put("entry", item);
        if (!Objects.equals(item, samples().getLast())) {
            former = item; // version 1
            present.add(item);
        }
        world.publish(new Opened(name, item, list));
    }

    public State state() { return new State(item, untouched, item, item, list, present, map); } // version 1
    public State state() { return new State(item, untouched, added, renamed, list, present, map); } // version 2

    public $Type nextSample(@RequestId String request) { return samples().get(requests++); }

    // The second version ends here, which saves the time to compile the rest.

    @SuppressWarnings("kay") // as in open
    public $Type replace($Type item) {
        $Type before = this.item;
        this.item = item;
        indexed = item;
        return before;
    }

    public void swap(String other, boolean refuse) {
        item = world.of($Holder.class, other).replace(item);
        if (refuse) {
            throw new RefusedException("No swap");
        }
    }

    public boolean isSample(int number, $Type value) { return Objects.deepEquals(samples().get(number), value); }

    public Fate close() { return Fate.DIE; }

    @NoRepositoryBean
    public interface Repository extends KayRepository<$Holder, String> {
        Window<Paged> findFirstBy(ScrollPosition position, Sort sort);
    }

    @RestController
    public record Web(Actors<$Holder> holders) {

        @GetMapping("/$Holder/{name}")
        State get(@PathVariable String name) { return holders.of(name).state(); }
    }
}
