package org.corelink.cluster.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The terms of an alternative while it is read. "and" and "not" are joints where a column or a keyword stands beside them; among other
 * words they are text, because a search for text must stay possible.
 */
final class JoinedTerms<T> {

    private final QueryGrammar<T> grammar;
    private final List<T> terms = new ArrayList<>();
    private final Map<Integer, Joint> joints = new HashMap<>();

    JoinedTerms(QueryGrammar<T> grammar) {
        this.grammar = grammar;
    }

    /** Adds a term, which may be a joint. */
    void add(T term, @Nullable Joint joint) {
        if (joint != null) {
            joints.put(terms.size(), joint);
        }
        terms.add(term);
    }

    /** Whether the next term is negated by a word. */
    boolean endsWithNot() {
        return joints.get(terms.size() - 1) == Joint.NOT;
    }

    boolean isEmpty() {
        return terms.isEmpty();
    }

    /** The terms without the joints. */
    List<T> joined() {
        boolean hasCondition = !terms.stream().allMatch(grammar::isText);
        List<T> joined = new ArrayList<>();
        for (int i = terms.size() - 1; i >= 0; i--) {
            Joint joint = joints.get(i);
            T term = terms.get(i);
            if (joint == null || joined.isEmpty() || (!hasCondition && isWord(term))) {
                joined.addFirst(term);
            } else if (joint == Joint.NOT) {
                joined.addFirst(grammar.negate(joined.removeFirst()));
            }
        }
        return joined;
    }

    private boolean isWord(T term) {
        return term.toString().chars().anyMatch(Character::isLetter);
    }
}
