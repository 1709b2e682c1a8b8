<?xml version="1.0" encoding="UTF-8"?>
<!-- The PrimeFaces tags that pages use. PrimeFaces' own tag libraries are not read, see UnsearchedClassPath. Faces prints a tag that is
     not declared here into the page; PrimeFacesTagsTest finds it. -->
<facelet-taglib xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.1">
  <namespace>primefaces</namespace>
  <tag>
    <tag-name>column</tag-name>
    <component>
      <component-type>org.primefaces.component.Column</component-type>
      <renderer-type>org.primefaces.component.ColumnRenderer</renderer-type>
      <handler-class>org.primefaces.component.column.ColumnHandler</handler-class>
    </component>
  </tag>
  <tag>
    <tag-name>dataTable</tag-name>
    <component>
      <component-type>org.primefaces.component.DataTable</component-type>
      <renderer-type>org.primefaces.component.DataTableRenderer</renderer-type>
      <handler-class>org.primefaces.component.datatable.DataTableHandler</handler-class>
    </component>
  </tag>
  <tag>
    <tag-name>headerRow</tag-name>
    <component>
      <component-type>org.primefaces.component.HeaderRow</component-type>
      <renderer-type>org.primefaces.component.HeaderRowRenderer</renderer-type>
    </component>
  </tag>
  <tag>
    <tag-name>rowExpansion</tag-name>
    <component>
      <component-type>org.primefaces.component.RowExpansion</component-type>
    </component>
  </tag>
</facelet-taglib>
