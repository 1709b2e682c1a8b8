package org.corelink.feature.admin;

import java.io.StringWriter;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.corelink.shared.JsonFields;

/** A status as text for programs. */
final class StatusText {
    private StatusText() {}

    static String json(StatusReport status) {
        return JsonFields.toText(json -> status.sections()
                        .forEach(section -> json.object(
                                section.name(),
                                fields -> section.facts().forEach((name, value) -> write(fields, name, value)))))
                + "\n";
    }

    private static void write(JsonFields json, String name, Object value) {
        if (value instanceof Long number) {
            json.number(name, number);
        } else {
            json.requiredText(name, value.toString());
        }
    }

    /** An element {@code status} with an element for each section, whose attributes are its facts. */
    static String xml(StatusReport status) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("status");
            for (StatusReport.Section section : status.sections()) {
                xml.writeStartElement(section.name());
                for (var fact : section.facts().entrySet()) {
                    xml.writeAttribute(fact.getKey(), fact.getValue().toString());
                }
                xml.writeEndElement();
            }
            xml.writeEndElement();
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("a status can be written as XML", e);
        }
        return text.append('\n').toString();
    }
}
