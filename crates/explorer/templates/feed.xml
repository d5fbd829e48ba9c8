<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom">
<id>urn:{{ id }}</id>
<title>{{ title }}</title>
<updated>{{ updated }}</updated>
<link href="{{ pages }}/"/>
{%- for (row, stated) in entries %}
<entry>
<id>urn:{{ row.id }}</id>
<title>{{ row.summary|capital }}{% for link in row.about.iter().take(3) %}{% if loop.first %}: {% else %}, {% endif %}{{ link.label }}{% endfor %}</title>
<updated>{{ row.time }}</updated>
{%- for signer in row.signers %}
<author><name>{{ signer.label }}</name></author>
{%- endfor %}
<link href="{{ pages }}/records/{{ row.id }}"/>
<summary>{{ stated }}Final since {{ row.time|moment }}.{% for remark in row.remarks %} {{ remark.rule }} is {{ remark.word }}.{% endfor %}</summary>
</entry>
{%- endfor %}
</feed>
