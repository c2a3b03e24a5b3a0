package io.kay.processor;

import static io.kay.processor.CommentedFindings.annotations;
import static io.kay.processor.CommentedFindings.assertAsCommented;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;

/** A rule of an entity fails the build, unless it holds in kay too. */
@Promise(page = "docs/reference/api.md", value = "No annotation of an entity is ignored in silence on an actor type")
class EntityAnnotationCheckTest {

    private static final String IMPORTS = "import jakarta.persistence.*; import jakarta.persistence.Id;"
            + " import org.hibernate.annotations.*; import java.math.*; import java.time.*; ";

    @TempDir private static Path temp;
    private static Path libraries = Path.of("compiled before all");

    @BeforeAll
    static void compileLibraries() {
        Map<String, String> files = annotations("""
                String name() default ""; String value() default ""; String[] columnNames() default {};
                String columnList() default ""; String mappedBy() default ""; String[] cascade() default {};
                boolean unique() default false; boolean nullable() default true; boolean updatable() default true;
                int length() default 255; int precision() default 0; int scale() default 0;""", """
                #Entity #Column #Id #GeneratedValue #Convert #Transient #PrePersist #PreUpdate #OrderBy #OrderColumn
                #OneToMany #ManyToOne #Enumerated #UniqueConstraint #Index #MappedSuperclass javax.persistence.Version
                org.hibernate.annotations.NaturalId org.hibernate.annotations.SoftDelete
                org.hibernate.annotations.TenantId org.springframework.data.annotation.CreatedDate
                other.Nullable other.NotNull other.Digits other.Valid""".replace("#", "jakarta.persistence.")
                .split("\\s", -1));
        files.putAll(annotations("String name() default \"\"; UniqueConstraint[] uniqueConstraints() default {};"
                + " Index[] indexes() default {};", "jakarta.persistence.Table"));
        Compiler.Outcome outcome = new Compiler(temp).withoutProcessor().compile(files);
        assertThat(outcome.all()).isEmpty();
        libraries = outcome.classes();
    }

    private static Compiler.Outcome compile(String source) {
        return assertAsCommented(new Compiler(temp).seeing(libraries), IMPORTS + source);
    }

    @Test
    void aRuleThatDoesNotHoldIsAnErrorWithItsCounterpart() {
        compile("""
                @MappedSuperclass abstract class Base {
                    @org.springframework.data.annotation.CreatedDate private long at;  // ERROR Base.at … world.now()
                }
                @Column(unique = true) @interface Login {}
                @SuppressWarnings("kay") @Entity @ActorType class Cart extends Base {
                    record Line(@Column(length = 9) String sku) {}          // ERROR Cart.Line.sku … @MaxLength(9)
                    static class Note { @Column(nullable = false) @other.NotNull String text; } // ERROR Note.text … @Valid
                    @Id private long number;                                // ERROR @Key … ("kay:entity-annotation") on Cart.number
                    @GeneratedValue private long serial;                    // ERROR @GeneratedKey
                    @Column(unique = true) private String mail = "";        // ERROR Cart.mail: @Column … @Unique
                    @Login private String login = "";                       // ERROR Cart.login: @Login … @Unique
                    @NaturalId private String code = "";                    // ERROR @Unique
                    @Column(nullable = false) @other.Nullable private String city;     // ERROR for nullable … @NotNull
                    @Column(updatable = false) private int year;            // ERROR only in a @Spawn method
                    @Column(precision = 10, scale = 2) private BigDecimal sum = BigDecimal.ONE; // ERROR integer = 8, fraction = 2
                    @javax.persistence.Version private long version;        // ERROR count the version up
                    @Convert private String card = "";                      // ERROR @ConvertedBy
                    @Transient private int cached;                          // ERROR stored all the same
                    @OrderBy private List<Line> lines;                      // ERROR sort in the handler
                    @ManyToOne @other.Nullable private Note note;           // ERROR stored as a copy
                    @OneToMany(cascade = "ALL") private List<Long> orders;  // ERROR nothing cascades
                    @TenantId private long tenant;                          // ERROR each query
                    private String name = "";
                    @Column(unique = true) String getName() { return name; }           // ERROR Cart.getName … @Unique
                    @PrePersist void born() {}                              // ERROR Cart.born … @Spawn
                    @PreUpdate void touch() { year++; }                     // ERROR each handler
                }
                @Table(uniqueConstraints = @UniqueConstraint(columnNames = {"row_number", "place"}))
                @ActorType class Seat {                                     // ERROR fields = {"rowNumber", "seat"}
                    private int rowNumber;
                    @Column(name = "place") private int seat;
                }
                @SoftDelete class Gone { int number; }
                @ActorType abstract class Bin implements Actor<Bin> {
                    @Column(unique = true) abstract int slot();             // ERROR Bin.slot … @Unique
                    abstract void slot(int slot);
                }
                @ActorType class Box { @other.Nullable private Gone gone; } // ERROR Gone: @SoftDelete … on Box.gone
                """);
    }

    @Test
    void aRuleThatHoldsOrHasTheWaiverBuildsInSilence() {
        Compiler.Outcome outcome =
                compile("""
                        @Table(name = "carts", uniqueConstraints = @UniqueConstraint(columnNames = {"shop_id", "till"}))
                        @UniqueTogether(fields = {"shop", "till"}) @ConvertedBy(Cart.OfCard.class)
                        @Entity @ActorType class Cart {
                            record Card(String number) {}
                            interface OfCard {
                                static String toStored(Card card) { return card.number(); }
                                static Card fromStored(String text) { return new Card(text); }
                            }
                            static class Line { @Column(nullable = false) int count; @Transient transient int cached; }
                            static class Note { @Column(nullable = false) @other.NotNull String text; }
                            @other.Valid @other.Nullable private Note note;
                            @Entity @SoftDelete static class Product { @Id @GeneratedValue long number; }
                            @Id @GeneratedValue @Key @GeneratedKey @Column(unique = true, updatable = false) private long number;
                            @Column(unique = true, nullable = false, length = 40) @Unique @MaxLength(40) private String mail = "";
                            @Column(nullable = false) @other.Nullable @other.NotNull private String city;
                            @Column(name = "born", updatable = false) private int year;
                            @Column(scale = 2) @other.Digits private BigDecimal sum = BigDecimal.ONE;
                            @Column(length = 9) @Enumerated private DayOfWeek day = DayOfWeek.MONDAY;
                            @Convert private Card card = new Card("");
                            @OneToMany(cascade = "ALL") @OrderColumn private List<Line> lines;
                            @ManyToOne private long shop;
                            private int till;
                            @Transient private World world;
                            @SuppressWarnings("kay") @javax.persistence.Version private long version;
                            @SuppressWarnings("kay") @other.Nullable private Product bought;
                            @PrePersist @Spawn public void open() { year = 2030; till = 1; mail = "a"; }
                            @Transient int twice() { return 2 * year; }
                        }
                        """);

        assertThat(outcome.hasGenerated("p.Cart__ActorType")).isTrue();
    }

    @Test
    void anIndexAndTheOrderOfConstantsAreAdvice() {
        Compiler.Outcome outcome = compile("""
                @Table(indexes = @Index(columnList = "day")) @ActorType class Cart {  // WARNING @OrderedIndex
                    @Enumerated("STRING") private DayOfWeek day = DayOfWeek.MONDAY;   // WARNING as they are declared
                }
                """);

        assertThat(outcome.success()).isTrue();
    }
}
