-- No pool gives an address twice. The planners of several namespaces allocate from a global pool at the same time; the
-- commit of the second one fails here, and it plans again. As inet, two spellings of one address are equal.
create unique index resource_address on resource (
  (object::json #>> '{spec,poolRef,apiGroup}'),
  (object::json #>> '{spec,poolRef,kind}'),
  (case when object::json #>> '{spec,poolRef,kind}' = 'GlobalInClusterIPPool' then '' else namespace end),
  (object::json #>> '{spec,poolRef,name}'),
  ((object::json #>> '{spec,address}')::inet)
) where kind = 'IPAddress.ipam.cluster.x-k8s.io';
