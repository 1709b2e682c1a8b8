package org.corelink.host.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.py=old        | a.py=new            | false
        prompts.txt=old | prompts.txt=new     | false
        s/data.csv=old  | s/data.csv=new      | false
        a.py=old?       | a.py=old!           | false
        a.py            | s/a.py              | false
        a.py            | a.py b.txt=         | false
        a.py l=->a.py   | a.py l=->b.py       | false
        a.py            | a.py m.pt ck/a      | true
        a.py            | a.py __pycache__/a  | true
        """)
    void onlyCodeDecidesWhetherJobsShareACopy(String before, String after, boolean isShared) throws Exception {
        List<String> first = new MemoryTree().add("/p", before).plan().identity();

        assertThat(first.equals(new MemoryTree().add("/p", after).plan().identity()))
                .isEqualTo(isShared);
    }

    @ParameterizedTest(name = "{0} | {1} | {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # The project before | the job's files     | the project since | what moves  | what is named
        ''         | ck/a ck/b s/m.pt notes        | ''        | ck s/m.pt     | ''
        ''         | o/a.pt o/b/c.pt               | ''        | o             | ''
        ''         | o/a.pt o/b/c.pt o/notes       | ''        | o/a.pt o/b    | ''
        ''         | o/a.pt                        | o/b.pt    | o/a.pt        | ''
        ''         | o/a.pt o/b.pt m.pt            | o/b.pt    | m.pt          | o
        ''         | ck/a                          | ck/b      | ''            | ck
        m.pt ck/a  | ''                            | ''        | ''            | ''
        m.pt       | m.pt=new                      | ''        | m.pt          | ''
        ''         | m.pt=new                      | m.pt      | ''            | m.pt
        ''         | ck/e/pyvenv.cfg               | ''        | ''            | ck
        ''         | e/pyvenv.cfg e/a.pt           | ''        | ''            | ''
        ''         | __pycache__/a.pt              | ''        | ''            | ''
        ''         | ck/app=ELF..... ck/a          | ''        | ''            | ck
        ''         | ck/app=ELF ck/a=weights       | ''        | ck            | ''
        ''         | ck/app=ELF ck/a=/first/src    | ''        | ''            | ck
        ''         | ck/a=/first/src               | ''        | ck            | ''
        """)
    void ignoredFilesMoveUnlessTheyWouldMixOrAreBuilt(
            String before, String written, String since, String moved, String named) throws Exception {
        MemoryTree tree = new MemoryTree().add("/p", "s/a.py").add("/p", before);
        Copy copy = tree.copy("first");
        tree.add(copy.directory(), written).add("/p", since);

        ResultPlan plan = new ResultPlan(copy);

        assertThat(String.join(" ", plan.movedPaths())).isEqualTo(moved);
        assertThat(String.join("", plan.notes("here")).replaceFirst(".* here: (\\w++(?:\\.pt)?).*", "$1"))
                .isEqualTo(named);
    }

    @ParameterizedTest(name = "{0} | {1} | {2}")
    @CsvSource(delimiter = '|', textBlock = """
        # The predecessor's files | the project since | an earlier rerun's files | links to the predecessor
        ck/a notes s/m.pt       | ''              | ''        | ck notes s/m.pt
        ck/a                    | ck/b            | ''        | ck
        ck/a                    | ''              | ck/b      | ''
        notes                   | notes           | ''        | ''
        o/a o/b                 | o/a             | ''        | o/b
        t.csv=longer            | ''              | ''        | t.csv
        t.csv=longer            | t.csv=edited.   | ''        | ''
        s/a.py=longer           | ''              | ''        | ''
        e/pyvenv.cfg app=ELF    | ''              | ''        | ''
        """)
    void rerunGetsNewCodeThenItsPredecessorsFiles(String written, String since, String own, String linked)
            throws Exception {
        MemoryTree tree = new MemoryTree().add("/p", "s/a.py t.csv");
        Copy former = tree.copy("first");
        Copy copy = tree.add(former.directory(), written).add("/p", since).copy("second");
        tree.add(copy.directory(), own);

        Inheritance inheritance = new Inheritance(copy, former);

        assertThat(String.join(" ", inheritance.targets().keySet())).isEqualTo(linked);
        inheritance.targets().forEach((path, target) -> assertThat(target).isEqualTo(former.file(path)));
    }
}
